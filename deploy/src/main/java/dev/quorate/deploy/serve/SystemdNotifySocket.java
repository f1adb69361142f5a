package dev.quorate.deploy.serve;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/// The socket on which systemd listens to a service; see sd_notify(3). It takes Unix datagrams, which Java's own
/// sockets cannot send, so this calls the C library of 64-bit Linux.
final class SystemdNotifySocket {

    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MSG_DONTWAIT = 0x40;

    private final MethodHandle socket =
            findCFunction("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private final MethodHandle sendto = findCFunction(
            "sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private final MethodHandle close = findCFunction("close", FunctionDescriptor.ofVoid(JAVA_INT));
    private final String name;

    /// `name` is a path, or an abstract name after `@`.
    SystemdNotifySocket(String name) {
        this.name = name;
    }

    /// Never blocks.
    void send(String state) throws IOException {
        boolean sent;
        try (var arena = Arena.ofConfined()) {
            sent = send(arena.allocateFrom(JAVA_BYTE, state.getBytes(StandardCharsets.UTF_8)), socketAddress(arena));
        } catch (Throwable e) {
            throw new IOException("cannot call the C library", e);
        }
        if (!sent) {
            throw new IOException(name + " did not take the message");
        }
    }

    private boolean send(MemorySegment text, MemorySegment address) throws Throwable {
        var descriptor = (int) socket.invokeExact((int) AF_UNIX, SOCK_DGRAM, 0);
        if (descriptor < 0) {
            return false;
        }
        try {
            return (long) sendto.invokeExact(
                            descriptor, text, text.byteSize(), MSG_DONTWAIT, address, (int) address.byteSize())
                    >= 0;
        } finally {
            close.invokeExact(descriptor);
        }
    }

    /// A `sockaddr_un`, no longer than its name.
    private MemorySegment socketAddress(Arena arena) {
        var path = name.replaceFirst("^@", "\0").getBytes(StandardCharsets.UTF_8);
        var address = arena.allocate(Short.BYTES + (long) path.length, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, address, JAVA_BYTE, Short.BYTES, path.length);
        return address;
    }

    @SuppressWarnings("restricted") // The jar's manifest enables native access.
    private static MethodHandle findCFunction(String name, FunctionDescriptor signature) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature);
    }
}
