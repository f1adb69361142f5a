package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests how the system identifies the original user behind `sudo`.
final class OriginalLoginFinderTest {
    private static final String NOBODY = "4294967295";

    @TempDir
    Path folder;

    @Test
    void the_kernel_knows_as_whom_somebody_logged_in() throws IOException {
        process("7", "0\n", "SUDO_UID=1\0");
        assertThat(new OriginalLoginFinder(folder).find(7)).contains("root");
    }

    @Test
    void where_the_kernel_was_not_told_sudo_has_left_it() throws IOException {
        process("7", NOBODY, "PATH=/bin\0SUDO_UID=199999998\0HOME=/\0");

        assertThat(new OriginalLoginFinder(folder).find(7)).contains("199999998");
    }

    @Test
    void su_leaves_nothing_but_the_shell_that_it_was_typed_in() throws IOException {
        process("7", NOBODY, "SUDO_UID=0\0");
        status(7, 6, 199_999_997);
        status(6, 5, 0);
        status(5, 1, 199_999_996);
        status(1, 0, 0);
        assertThat(new OriginalLoginFinder(folder).find(7)).contains("199999996");

        status(5, 1, 0);
        assertThat(new OriginalLoginFinder(folder).find(7)).isEmpty();
    }

    @Test
    void a_user_from_a_directory_has_a_number_of_ten_digits() throws IOException {
        process("7", "1234401105", "");

        assertThat(new OriginalLoginFinder(folder).find(7)).contains("1234401105");
    }

    private void status(int process, int parent, int user) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve(String.valueOf(process))).resolve("status"),
                "Name:\tsh\nPPid:\t" + parent + "\nUid:\t" + user + "\t0\t0\t0\n");
    }

    @Test
    void a_number_without_a_name_is_told_as_a_number() throws IOException {
        process("7", "199999999", "");
        assertThat(new OriginalLoginFinder(folder).find(7)).contains("199999999");
    }

    @Test
    void nobody_is_named_where_nothing_is_known_or_it_is_no_number() throws IOException {
        process("7", NOBODY, "PATH=/bin\0SUDO_UID=root\0");
        assertThat(new OriginalLoginFinder(folder).find(7)).isEmpty();
        assertThat(new OriginalLoginFinder(folder).find(8)).isEmpty();
    }

    @Test
    void the_process_at_the_other_end_is_told_of_each_connection() throws IOException {
        var socket = folder.resolve("chat.sock");
        try (var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(socket));
            var processes = new PeerProcessFinder(socket);
            for (var count = 0; count < 3; count++) {
                try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                        var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                        var _ = listener.accept()) {
                    assertThat(processes.findLastAccepted())
                            .hasValue(ProcessHandle.current().pid());
                    listener.accept().close();
                }
            }
        }
    }

    private void process(String number, String login, String environment) throws IOException {
        var process = Files.createDirectory(folder.resolve(number));
        Files.writeString(process.resolve("loginuid"), login);
        Files.writeString(process.resolve("environ"), environment);
    }
}
