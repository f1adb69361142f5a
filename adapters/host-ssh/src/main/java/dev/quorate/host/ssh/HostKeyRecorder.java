package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import net.schmizz.sshj.ConfigImpl;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.Digest;
import net.schmizz.sshj.transport.kex.KeyExchange;

/// Keeps each host certificate as the host sent it, because its signature covers those bytes. sshj hands a verifier
/// only the parsed form, and encodes that differently: it sorts the extensions, and rounds distant dates.
final class HostKeyRecorder {
    /// A certificate equals only itself, so its entry ends with its key exchange.
    private final Map<PublicKey, byte[]> received = Collections.synchronizedMap(new WeakHashMap<>());

    void configure(ConfigImpl config) {
        config.setKeyExchangeFactories(config.getKeyExchangeFactories().stream()
                .<Factory.Named<KeyExchange>>map(factory -> new RecordingFactory(factory, received))
                .toList());
    }

    byte[] bytesOf(Certificate<?> certificate) {
        return Objects.requireNonNull(received.get(certificate));
    }

    private record RecordingFactory(Factory.Named<KeyExchange> factory, Map<PublicKey, byte[]> received)
            implements Factory.Named<KeyExchange> {
        @Override
        public String getName() {
            return factory.getName();
        }

        @Override
        public KeyExchange create() {
            return new RecordingExchange(factory.create(), received);
        }
    }

    private record RecordingExchange(KeyExchange exchange, Map<PublicKey, byte[]> received) implements KeyExchange {
        /// In every key exchange, the host's last message begins with its key.
        @Override
        public boolean next(Message message, SSHPacket packet) throws GeneralSecurityException, TransportException {
            var start = packet.rpos();
            var isDone = exchange.next(message, packet);
            if (isDone && getHostKey() instanceof Certificate<?> certificate) {
                packet.rpos(start);
                try {
                    received.put(certificate, packet.readBytes());
                } catch (Buffer.BufferException e) {
                    throw new TransportException(e);
                }
            }
            return isDone;
        }

        @Override
        public void init(Transport transport, String hostId, String ownId, byte[] hostOffer, byte[] ownOffer)
                throws GeneralSecurityException, TransportException {
            exchange.init(transport, hostId, ownId, hostOffer, ownOffer);
        }

        @Override
        public byte[] getH() {
            return exchange.getH();
        }

        @Override
        public BigInteger getK() {
            return exchange.getK();
        }

        @Override
        public void putSharedSecret(Buffer.PlainBuffer buffer) {
            exchange.putSharedSecret(buffer);
        }

        @Override
        public Digest getHash() {
            return exchange.getHash();
        }

        @Override
        public PublicKey getHostKey() {
            return exchange.getHostKey();
        }
    }
}
