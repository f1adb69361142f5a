/// The read-only web page: who may sign in, and what they see. It reads the watch's status and the audit record,
/// and opens no connection.
@NullMarked
package dev.quorate.http.page;

import org.jspecify.annotations.NullMarked;
