/// Messages for people, as values with their plain English text. Contains no chat's markup, limits or ids.
@NullMarked
package dev.quorate.core.notice;

import org.jspecify.annotations.NullMarked;
