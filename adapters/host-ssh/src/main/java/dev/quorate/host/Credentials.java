package dev.quorate.host;

import com.hierynomus.sshj.userauth.agent.AgentIdentity;
import dev.quorate.core.cluster.HostView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPublickey;

/// The credentials that one login offers: the certificate, then the plain key, then what the agent holds. It
/// remembers what it had to leave out, because that may be why the host refuses.
final class Credentials {
    /// sshd hangs up at the sixth refused offer (MaxAuthTries).
    private static final int MOST_OFFERS = 5;

    private final SshSettings.Login login;
    private final SSHClient client;
    private final Instant now;
    private final List<AuthMethod> offers = new ArrayList<>();
    private final List<Flaw> flaws = new CopyOnWriteArrayList<>();
    private boolean offersCertificate;
    private volatile boolean agentDeclined;

    private record Flaw(String why, String instead) {}

    private Credentials(SshSettings.Login login, SSHClient client, Instant now) {
        this.login = login;
        this.client = client;
        this.now = now;
    }

    static Credentials of(SshSettings.Login login, SSHClient client, KeyFiles files, Instant now, Deadline deadline)
            throws UnusableKeyException {
        var credentials = new Credentials(login, client, now);
        var keys = login.keys();
        if (keys.file().isPresent()) {
            credentials.add(keys.file().get(), files.read(keys.file().get(), keys.passphrase(), client));
        }
        if (keys.agent().isPresent()) {
            credentials.add(new Agent(keys.agent().get(), deadline));
        }
        if (credentials.offers.isEmpty()) {
            var flaw = credentials.flaws.getFirst();
            throw new UnusableKeyException(flaw.why(), flaw.instead());
        }
        return credentials;
    }

    List<AuthMethod> offers() {
        return List.copyOf(offers);
    }

    /// What is wrong with our credentials, also if the login works without them.
    List<String> flaws() {
        return flaws.stream().map(Flaw::why).toList();
    }

    boolean hasAgentDeclined() {
        return agentDeclined;
    }

    /// Explains that the host took none of the offers.
    Answer.NotSent refusal() {
        var refused = "it refuses our " + (offersCertificate ? "certificate and our key" : "key") + " for user "
                + login.user();
        if (!flaws.isEmpty()) {
            var flaw = flaws.getLast();
            return new Answer.NotSent(
                    HostView.Obstacle.LOGIN,
                    agentDeclined ? flaw.why() : refused + ", and " + flaw.why(),
                    flaw.instead());
        }
        var key = login.keys()
                .file()
                .map(file -> "the public key of " + file)
                .orElse("a key of the agent (`ssh-add -L`)");
        return new Answer.NotSent(
                HostView.Obstacle.LOGIN,
                refused,
                "Add " + key + " to that user's authorized_keys."
                        + (offersCertificate ? " Or check TrustedUserCAKeys and the certificate's principals." : "")
                        + (login.jump().isPresent() ? " A from= there must name the jump host." : ""));
    }

    private void add(Path file, KeyProvider key) throws UnusableKeyException {
        UserCertificate.flawBeside(file, now).ifPresent(this::leaveOutCertificate);
        var certificate =
                UserCertificate.beside(file).filter(one -> one.flaw(now).isEmpty());
        try {
            if (certificate.isPresent() && !certificate.get().isFor(key.getPublic())) {
                leaveOutCertificate("the certificate " + certificate.get().name() + " is for another key");
            } else if (certificate.isPresent()) {
                offersCertificate = true;
                offers.add(new Offer(certificate.get().blob(), (algorithm, data) -> signed(key, algorithm, data)));
            }
        } catch (IOException e) {
            throw new UnusableKeyException("the private key " + file + " cannot be used", "Replace it.");
        }
        offers.add(new AuthPublickey(key));
    }

    private byte[] signed(KeyProvider key, String algorithm, byte[] data) throws IOException {
        var signature = Factory.Named.Util.create(
                        client.getTransport().getConfig().getKeyAlgorithms(), algorithm)
                .newSignature();
        signature.initSign(key.getPrivate());
        signature.update(data);
        return new Buffer.PlainBuffer()
                .putString(algorithm)
                .putBytes(signature.encode(signature.sign()))
                .getCompactData();
    }

    private void add(Agent agent) {
        try {
            agent.identities().forEach(identity -> add(agent, identity));
        } catch (UnusableKeyException e) {
            flaws.add(new Flaw(e.answer().why(), e.answer().instead()));
        }
    }

    private void add(Agent agent, AgentIdentity identity) {
        var certificate = UserCertificate.of("in " + agent, identity.getKeyBlob());
        var flaw = certificate.flatMap(one -> one.flaw(now));
        if (flaw.isPresent()) {
            leaveOutCertificate(flaw.get());
        } else if (offers.size() == MOST_OFFERS) {
            flaws.add(new Flaw(
                    agent + " holds more keys than the " + MOST_OFFERS + " that I offer",
                    "Give the bot an agent of its own, with only its key."));
        } else {
            offersCertificate |= certificate.isPresent();
            offers.add(new Offer(identity.getKeyBlob(), (algorithm, data) -> signed(agent, identity, algorithm, data)));
        }
    }

    private byte[] signed(Agent agent, AgentIdentity identity, String algorithm, byte[] data) throws IOException {
        try {
            return agent.sign(identity, algorithm, data);
        } catch (IOException e) {
            flaws.add(new Flaw(
                    agent + " does not sign",
                    "Add a key that needs no confirmation and no touch: ssh-add without -c."));
            agentDeclined = true;
            throw e;
        }
    }

    private void leaveOutCertificate(String why) {
        flaws.add(new Flaw(why, "Get a new certificate. I read it at each login, so no reload is needed."));
    }
}
