package dev.quorate.chat.console;

import org.jline.utils.Signals;
/// SIGHUP. Java has no supported way to hear it; JLine, which this module has for its prompt, does.

public final class Hangup {
    private Hangup() {}

    public static void calls(Runnable handler) {
        Signals.register("HUP", handler);
    }
}
