package dev.quorate.host.ssh;

import dev.quorate.core.network.Sockets;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import javax.net.SocketFactory;

/// Captures what an sshd sends before its identification. An sshd that rejects a connection gives the reason there in
/// plain text, which sshj discards.
final class SshBanner {
    /// OpenSSH 9.8 and newer says this to an address that it has penalized, and hangs up.
    private static final String PENALTY_BANNER = "Not allowed at this time";

    private final StringBuilder bannerText = new StringBuilder();

    boolean reportsPenalty() {
        return bannerText.indexOf(PENALTY_BANNER) == 0;
    }

    /// Returns a factory for a direct socket that captures this text.
    SocketFactory newSocketFactory() {
        return Sockets.factoryOf(() -> new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return captureBanner(super.getInputStream());
            }
        });
    }

    /// Returns a factory that hands out this socket, which captures the text from now on.
    SocketFactory newSocketFactory(ForwardedSocket forwarded) {
        forwarded.wrapInput(this::captureBanner);
        return Sockets.factoryOf(() -> forwarded);
    }

    /// sshj reads the identification byte by byte, and everything after it in larger pieces.
    private InputStream captureBanner(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read() throws IOException {
                var one = super.read();
                if (one >= 0 && bannerText.length() < PENALTY_BANNER.length()) {
                    bannerText.append((char) one);
                }
                return one;
            }

            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return in.read(into, from, length);
            }
        };
    }
}
