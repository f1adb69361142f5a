/// The bot on a local server that speaks as Mattermost does.
@NullMarked
package dev.quorate.deploy.mattermost;

import org.jspecify.annotations.NullMarked;
