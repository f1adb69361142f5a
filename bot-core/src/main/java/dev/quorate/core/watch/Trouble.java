package dev.quorate.core.watch;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Something that is wrong at this moment.
///
/// - `marks`: what people are called for, each with how long it must last. A mark that they have not been told of is
///   news. Without any, the trouble keeps a message open and begins none.
/// - `signs`: when they change, the message is written anew
/// - `calls`: whether people are called, or only shown the message
record Trouble(Map<String, Duration> marks, String signs, boolean calls) {

    /// The mark of an alert that etcd does not bear out.
    static final String ONLY_ALERTS = "alerts";

    Trouble {
        marks = Map.copyOf(marks);
    }

    Trouble excused() {
        return new Trouble(Map.of(), signs, calls);
    }

    /// `atOnce` is for an alert that nobody has heard of: it has waited already.
    Trouble withAlerts(String names, boolean atOnce) {
        var waits = new HashMap<>(marks);
        waits.replaceAll((_, wait) -> atOnce ? Duration.ZERO : wait);
        return new Trouble(waits, signs + " " + names, calls);
    }
}
