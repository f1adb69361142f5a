package dev.quorate.core.layout;

/// Our size limits for one chat message, in UTF-16 characters. They are below the vendor's limits.
///
/// - `message`: all lines together; `line`: each line; `output`: a host's lines in one message
public record MessageSizeLimits(int message, int line, int output) {}
