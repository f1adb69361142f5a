package dev.quorate.snapshot;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/// The operator's keys in the format of `age`. With public keys alone, the bot cannot read what it has written.
public final class AgeKeys {
    private final List<String> recipients;
    private final List<String> identities;

    private AgeKeys(List<String> recipients, List<String> identities) {
        this.recipients = recipients;
        this.identities = identities;
    }

    /// `keyFile` is what `age-keygen` writes, or empty. Of several keys in it the first encrypts, and all decrypt.
    /// Throws IllegalArgumentException for a malformed key, without quoting it.
    public static AgeKeys of(String keyFile, List<String> publicKeys) {
        var identities = keyFile.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        try {
            var recipients = new LinkedHashSet<>(publicKeys);
            if (!identities.isEmpty()) {
                var secret = new SecretKeySpec(identities.getFirst().getBytes(StandardCharsets.US_ASCII), "X25519");
                recipients.add(new X25519KeyFactory().translateKey(secret).toString());
            }
            var keys = new AgeKeys(List.copyOf(recipients), identities);
            if (keys.stanzaWriters().size() + keys.stanzaReaders().size() > 0) {
                return keys;
            }
        } catch (GeneralSecurityException | RuntimeException _) {
            // The library's message may quote the key.
        }
        throw new IllegalArgumentException("not a key of age");
    }

    boolean canDecrypt() {
        return !identities.isEmpty();
    }

    /// Closing the result writes the last chunk, and closes `sink`.
    OutputStream encryptTo(OutputStream sink) throws IOException {
        try {
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(sink), stanzaWriters()));
        } catch (GeneralSecurityException e) {
            throw new IOException("I cannot encrypt with that key", e);
        }
    }

    InputStream decryptFrom(InputStream source) throws IOException {
        try {
            return Channels.newInputStream(new StandardDecryptingChannelFactory()
                    .newDecryptingChannel(new FullReadChannel(source), stanzaReaders()));
        } catch (GeneralSecurityException e) {
            throw new IOException("no key in `key-file` can decrypt the copy, or its header is damaged", e);
        }
    }

    private List<RecipientStanzaWriter> stanzaWriters() throws GeneralSecurityException {
        var writers = new ArrayList<RecipientStanzaWriter>();
        for (var recipient : recipients) {
            writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient));
        }
        return writers;
    }

    private List<RecipientStanzaReader> stanzaReaders() throws GeneralSecurityException {
        var readers = new ArrayList<RecipientStanzaReader>();
        for (var identity : identities) {
            readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(identity));
        }
        return readers;
    }

    /// Fills each buffer as a file would, so that the library never takes a short read for the last chunk.
    private record FullReadChannel(InputStream source) implements ReadableByteChannel {
        @Override
        public int read(ByteBuffer into) throws IOException {
            var bytes = source.readNBytes(into.remaining());
            if (bytes.length == 0 && into.hasRemaining()) {
                return -1;
            }
            into.put(bytes);
            return bytes.length;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() throws IOException {
            source.close();
        }
    }
}
