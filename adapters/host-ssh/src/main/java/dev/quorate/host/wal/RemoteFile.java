package dev.quorate.host.wal;

import dev.quorate.core.database.ByteSource;
import dev.quorate.host.script.ScriptLineReader;
import dev.quorate.host.script.ScriptRequests;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// A file on the host, read through a script that answers `OFFSET LENGTH` with a line of base64.
///
/// Each request costs a round trip and two processes. So whole blocks are fetched, and the latest ones are kept.
final class RemoteFile implements ByteSource {
    private static final int BLOCK_BYTES = 32 * 1024;
    private static final int MAX_BLOCKS = 32;

    private final long size;
    private final ScriptRequests requests;
    private final ScriptLineReader answers;
    private final SequencedMap<Long, byte[]> blocks = new LinkedHashMap<>();

    RemoteFile(long size, ScriptRequests requests, ScriptLineReader answers) {
        this.size = size;
        this.requests = requests;
        this.answers = answers;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public ByteBuffer read(long offset, int length) throws IOException {
        var into = (int) (offset % BLOCK_BYTES);
        var block = into + length <= BLOCK_BYTES ? blockAt(offset - into) : new byte[0];
        if (into + length <= block.length) {
            return ByteBuffer.wrap(Arrays.copyOfRange(block, into, into + length));
        }
        // These bytes cross the end of a block, or a bad sector has cut theirs short.
        var bytes = fetch(offset, length);
        if (bytes.length != length) {
            throw new IOException("only " + bytes.length + " of " + length + " bytes came");
        }
        return ByteBuffer.wrap(bytes);
    }

    private byte[] blockAt(long start) throws IOException {
        var kept = blocks.get(start);
        var block = kept == null ? fetch(start, Math.clamp(size - start, 0, BLOCK_BYTES)) : kept;
        blocks.putLast(start, block);
        if (blocks.size() > MAX_BLOCKS) {
            blocks.pollFirstEntry();
        }
        return block;
    }

    private byte[] fetch(long offset, int length) throws IOException {
        requests.send(offset + " " + length);
        var answer = answers.readLine();
        if (answer == null) {
            throw new EOFException("the host stopped sending data");
        }
        var bytes = decodeBase64(answer);
        if (bytes.length > length) {
            throw new IOException("more than " + length + " bytes came");
        }
        return bytes;
    }

    private static byte[] decodeBase64(String answer) throws IOException {
        try {
            return Base64.getDecoder().decode(answer);
        } catch (IllegalArgumentException e) {
            throw new IOException("the data is not valid base64", e);
        }
    }
}
