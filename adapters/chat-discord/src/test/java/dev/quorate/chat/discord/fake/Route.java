package dev.quorate.chat.discord.fake;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/// A method and a path, in which parts in braces match anything. `limit` is the calls per window for each value of the
/// first such part; zero means no limit. `open` routes need only the token in their path and are exempt from the
/// global limit.
record Route(
        String method, String path, Function<ReceivedCall, Answer> handler, int limit, Duration window, boolean open) {
    String name() {
        return method + " " + path;
    }

    boolean fits(ReceivedCall call) {
        var wanted = List.of(path.split("/", -1));
        if (!call.method().equals(method) || wanted.size() != call.path().size()) {
            return false;
        }
        for (var at = 0; at < wanted.size(); at++) {
            if (!wanted.get(at).startsWith("{") && !wanted.get(at).equals(call.at(at))) {
                return false;
            }
        }
        return true;
    }

    /// Returns the bucket's key: the route and the first channel, guild or webhook in its path.
    String bucket(ReceivedCall call) {
        return call.path().size() > 1 && path.contains("{") ? name() + " of " + call.at(1) : name();
    }
}
