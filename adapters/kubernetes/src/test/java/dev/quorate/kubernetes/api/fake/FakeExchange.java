package dev.quorate.kubernetes.api.fake;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;

/// One request to the fake API server, and the ways to answer it.
public final class FakeExchange {
    private static final String PROTOCOL = "v4.channel.k8s.io";
    private static final int FINAL = 0x80;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;

    private final SSLSocket socket;
    private final DataInputStream in;
    private final String method;
    private final String target;
    private final String body;
    private final List<String> headers = new ArrayList<>();

    FakeExchange(SSLSocket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var request = readLine().split(" ", -1);
        method = request[0];
        target = request[1];
        for (var line = readLine(); !line.isEmpty(); line = readLine()) {
            headers.add(line);
        }
        var length =
                header("Content-Length").stream().mapToInt(Integer::parseInt).sum();
        body = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }

    public String method() {
        return method;
    }

    public String body() {
        return body;
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (var next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /// The path with its query.
    public String target() {
        return target;
    }

    public List<String> header(String name) {
        return headers.stream()
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .toList();
    }

    public Optional<String> clientCertificate() {
        try {
            return Optional.of(socket.getSession().getPeerPrincipal().getName());
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }

    public String serverNames() {
        return ((ExtendedSSLSession) socket.getSession())
                .getRequestedServerNames()
                .toString();
    }

    public void answer(int code, String body, String... moreHeaders) throws IOException {
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        var lines = Stream.concat(
                Stream.of("Connection: close", "Content-Length: " + bytes.length), Stream.of(moreHeaders));
        writeHead(code, lines.toList());
        socket.getOutputStream().write(bytes);
    }

    /// Answers with a `Status`, as the API server itself does.
    public void refuse(int code, String message, String... moreHeaders) throws IOException {
        var status = JsonNodeFactory.instance.objectNode().put("kind", "Status").put("message", message);
        status.putObject("details").put("name", "etcd-0");
        answer(code, status.toString(), moreHeaders);
    }

    /// Says nothing until the client hangs up.
    public void hang() throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    private void writeHead(int code, List<String> lines) throws IOException {
        var head = "HTTP/1.1 " + code + " Fake\r\n" + String.join("\r\n", lines) + "\r\n\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
    }

    /// Accepts a port-forward, and opens both channels.
    public void acceptForward() throws IOException {
        if (!header("Sec-WebSocket-Protocol").contains(PROTOCOL) || !target.matches(".*\\?ports=[0-9]+")) {
            refuse(400, "Upgrade request required");
            throw new EOFException();
        }
        upgradeTo(PROTOCOL);
        var port = Integer.parseInt(target.substring(target.indexOf('=') + 1));
        for (var channel = 0; channel < 2; channel++) {
            send(channel, new byte[] {(byte) port, (byte) (port >> 8)});
        }
    }

    public void upgradeTo(String protocol) throws IOException {
        try {
            var key = header("Sec-WebSocket-Key").getFirst() + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
            var proof = MessageDigest.getInstance("SHA-1").digest(key.getBytes(StandardCharsets.US_ASCII));
            writeHead(
                    101,
                    List.of(
                            "Upgrade: websocket",
                            "Connection: Upgrade",
                            "Sec-WebSocket-Protocol: " + protocol,
                            "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(proof)));
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    public void send(int channel, byte[] bytes) throws IOException {
        var length = 1 + bytes.length;
        var frame = ByteBuffer.allocate(10 + length).put((byte) (FINAL | BINARY));
        if (length < 126) {
            frame.put((byte) length);
        } else if (length <= 0xffff) {
            frame.put((byte) 126).putShort((short) length);
        } else {
            frame.put((byte) 127).putLong(length);
        }
        frame.put((byte) channel).put(bytes);
        socket.getOutputStream().write(frame.array(), 0, frame.position());
    }

    /// Returns the data of the next frame, without the channel that a message begins with.
    public byte[] receive() throws IOException {
        var bytes = receiveWithChannel();
        if (bytes[0] != 0) {
            throw new EOFException();
        }
        return Arrays.copyOfRange(bytes, 1, bytes.length);
    }

    /// Returns the channel and the data of the next frame. Only messages on channel 0 are long enough to be split.
    byte[] receiveWithChannel() throws IOException {
        var frame = receiveFrame();
        while (frame.isEmpty()) {
            frame = receiveFrame();
        }
        return frame.get();
    }

    /// Drops whatever comes before the next ping.
    public void awaitPing() throws IOException {
        var frame = receiveFrame();
        while (frame.isPresent()) {
            frame = receiveFrame();
        }
    }

    /// Answers a ping, as the API server does, and then returns nothing.
    private Optional<byte[]> receiveFrame() throws IOException {
        var kind = in.readUnsignedByte() & 0x0f;
        var size = in.readUnsignedByte() & 0x7f;
        var bytes = new byte[size == 127 ? (int) in.readLong() : size == 126 ? in.readUnsignedShort() : size];
        var mask = in.readNBytes(4);
        in.readFully(bytes);
        for (var at = 0; at < bytes.length; at++) {
            bytes[at] ^= mask[at % 4];
        }
        if (kind == CLOSE) {
            throw new EOFException();
        }
        if (kind == PING) {
            sendFrame(FINAL | PONG, bytes);
            return Optional.empty();
        }
        return Optional.of(
                kind == BINARY
                        ? bytes
                        : ByteBuffer.allocate(1 + bytes.length).put(1, bytes).array());
    }

    /// Sends a frame of at most 125 bytes. `head` has its kind, and whether it ends the message.
    public void sendFrame(int head, byte... content) throws IOException {
        var frame = ByteBuffer.allocate(2 + content.length).put((byte) head).put((byte) content.length);
        socket.getOutputStream().write(frame.put(content).array());
    }

    /// Ends a port-forward in order, as when the pod closes its connection.
    public void finishForward() throws IOException {
        socket.getOutputStream().write(new byte[] {(byte) (FINAL | CLOSE), 2, 0x03, (byte) 0xe8});
        hang();
    }

    public void failForward(String error) throws IOException {
        send(1, error.getBytes(StandardCharsets.UTF_8));
        finishForward();
    }

    /// Serves a port-forward to a port of this machine.
    public void forwardTo(int port) throws IOException {
        acceptForward();
        try (var pod = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Thread.ofVirtual().start(() -> passOnTo(pod));
            var buffer = new byte[32 << 10];
            for (var count = pod.getInputStream().read(buffer);
                    count > 0;
                    count = pod.getInputStream().read(buffer)) {
                send(0, Arrays.copyOf(buffer, count));
            }
            finishForward();
        } catch (ConnectException _) {
            failForward("error forwarding port " + port + ": dial tcp4 127.0.0.1:" + port
                    + ": connect: connection refused");
        }
    }

    private void passOnTo(Socket pod) {
        try (pod) {
            while (pod.isConnected()) {
                pod.getOutputStream().write(receive());
            }
        } catch (IOException _) {
            // One side has hung up.
        }
    }
}
