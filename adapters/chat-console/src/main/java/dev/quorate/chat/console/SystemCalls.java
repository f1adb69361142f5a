package dev.quorate.chat.console;

import java.lang.foreign.AddressLayout;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.OptionalLong;

/// Linux calls for facts about a socket's peer that Java does not expose.
@SuppressWarnings("restricted")
final class SystemCalls {
    /// These numbers come from socket(7) and asm-generic/socket.h.
    private static final int SOL_SOCKET = 1;

    private static final int SO_PEERCRED = 17;
    /// struct ucred: pid, uid and gid, four bytes each.
    private static final int UCRED_BYTES = 12;

    /// A C string, and a struct that begins with one, as struct passwd does.
    private static final AddressLayout C_STRING =
            ValueLayout.ADDRESS.withTargetLayout(MemoryLayout.sequenceLayout(Long.MAX_VALUE, ValueLayout.JAVA_BYTE));

    private static final AddressLayout PASSWD_POINTER = ValueLayout.ADDRESS.withTargetLayout(C_STRING);

    private static final MethodHandle GETSOCKOPT = findFunction(
            "getsockopt",
            FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.ADDRESS,
                    ValueLayout.ADDRESS));
    private static final MethodHandle GETPWUID =
            findFunction("getpwuid", FunctionDescriptor.of(PASSWD_POINTER, ValueLayout.JAVA_INT));

    private SystemCalls() {}

    private static MethodHandle findFunction(String name, FunctionDescriptor shape) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), shape);
    }

    /// Returns the ID of the process that is connected to this file descriptor.
    static OptionalLong peerPid(int file) {
        try (var memory = Arena.ofConfined()) {
            var answer = memory.allocate(UCRED_BYTES, Integer.BYTES);
            var length = memory.allocateFrom(ValueLayout.JAVA_INT, UCRED_BYTES);
            var failed = (int) GETSOCKOPT.invokeExact(file, SOL_SOCKET, SO_PEERCRED, answer, length);
            var process = answer.get(ValueLayout.JAVA_INT, 0);
            return failed == 0 && process > 0 ? OptionalLong.of(process) : OptionalLong.empty();
        } catch (Throwable e) {
            throw new IllegalStateException("getsockopt could not be called", e);
        }
    }

    /// Returns the name for a user ID. Synchronized because the result is in the C library's own memory.
    static synchronized Optional<String> userName(long number) {
        try {
            var found = (MemorySegment) GETPWUID.invokeExact((int) number);
            return found.equals(MemorySegment.NULL)
                    ? Optional.empty()
                    : Optional.of(found.get(C_STRING, 0).getString(0));
        } catch (Throwable e) {
            throw new IllegalStateException("getpwuid could not be called", e);
        }
    }
}
