package dev.quorate.deploy.serve;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.util.List;

/// Listens for Unix datagrams, as systemd does.
final class DatagramReceiver implements AutoCloseable {

    private static final int MSG_DONTWAIT = 0x40;

    private final Arena arena = Arena.ofAuto();
    private final Object descriptor;

    DatagramReceiver(String name) {
        descriptor = call("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT), 1, 2, 0);
        var address = arena.allocateFrom(JAVA_BYTE, ("\1\0" + name.replaceFirst("^@", "\0")).getBytes(UTF_8));
        assertThat(call("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT), descriptor, address, (int)
                        address.byteSize()))
                .isEqualTo(0);
    }

    /// Empty if nothing has arrived.
    String next() {
        var buffer = arena.allocate(256);
        call(
                "recv",
                FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
                descriptor,
                buffer,
                255L,
                MSG_DONTWAIT);
        return buffer.getString(0);
    }

    @Override
    public void close() {
        call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), descriptor);
    }

    @SuppressWarnings("restricted")
    private static Object call(String function, FunctionDescriptor signature, Object... arguments) {
        var linker = Linker.nativeLinker();
        try {
            return linker.downcallHandle(linker.defaultLookup().findOrThrow(function), signature)
                    .invokeWithArguments(List.of(arguments));
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}
