/// Whole nights in each chat, read on the next morning and compared with the audit record.
@NullMarked
package dev.quorate.deploy.channellog;

import org.jspecify.annotations.NullMarked;
