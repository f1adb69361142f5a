package dev.quorate.chat.mattermost;

import java.util.List;

/// `calls` are user ids. A mention takes a name, and names change, so they are looked up when the message is sent.
record Message(String markdown, List<String> calls) {}
