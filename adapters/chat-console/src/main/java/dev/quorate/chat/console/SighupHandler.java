package dev.quorate.chat.console;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

/// Handles SIGHUP. Java has no supported API for it, but JLine, which this module uses for its prompt, has one.
public final class SighupHandler {
    private static final int SIGHUP = 1;

    private SighupHandler() {}

    /// Returns false if the signal will not reach the handler.
    public static boolean install(Runnable handler) {
        return isInstalled(Signals.register("HUP", handler))
                || (stopIgnoring() && isInstalled(Signals.register("HUP", handler)));
    }

    /// Java installs no handler while the signal is ignored, as it is under nohup. It then returns SIG_IGN, whose
    /// class is not ours to name. JLine returns null for any other failure.
    private static boolean isInstalled(@Nullable Object previous) {
        return previous != null && !previous.toString().equals("SIG_IGN");
    }

    /// Calls `signal(SIGHUP, SIG_DFL)`. The launch script could do that too, but a hangup would then kill a starting
    /// bot.
    @SuppressWarnings("restricted")
    private static boolean stopIgnoring() {
        try {
            var linker = Linker.nativeLinker();
            var signal = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("signal"),
                    FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
            var _ = (MemorySegment) signal.invokeExact(SIGHUP, MemorySegment.NULL);
            return true;
        } catch (Throwable _) {
            return false;
        }
    }
}
