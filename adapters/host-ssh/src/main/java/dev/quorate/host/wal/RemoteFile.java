package dev.quorate.host.wal;

import dev.quorate.core.database.ByteSource;
import dev.quorate.host.script.ScriptLineReader;
import dev.quorate.host.script.ScriptRequests;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;

/// A file on the host, read through a script that answers `OFFSET LENGTH` with a line of base64.
record RemoteFile(long size, ScriptRequests requests, ScriptLineReader answers) implements ByteSource {
    @Override
    public ByteBuffer read(long offset, int length) throws IOException {
        requests.send(offset + " " + length);
        var answer = answers.readLine();
        if (answer == null) {
            throw new EOFException("the host stopped sending data");
        }
        var bytes = decodeBase64(answer);
        if (bytes.length != length) {
            throw new IOException("only " + bytes.length + " of " + length + " bytes came");
        }
        return ByteBuffer.wrap(bytes);
    }

    private static byte[] decodeBase64(String answer) throws IOException {
        try {
            return Base64.getDecoder().decode(answer);
        } catch (IllegalArgumentException e) {
            throw new IOException("the data is not valid base64", e);
        }
    }
}
