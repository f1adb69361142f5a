package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.agent.AgentIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.port.Deadline;
import dev.quorate.host.script.ScriptOutcome;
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
final class SshCredentials {
    /// sshd hangs up at the sixth refused offer (MaxAuthTries).
    private static final int MAX_OFFERED_KEYS = 5;

    private final SshSettings.Login login;
    private final SSHClient client;
    private final Instant now;
    private final List<AuthMethod> authMethods = new ArrayList<>();
    private final List<Problem> problems = new CopyOnWriteArrayList<>();
    private boolean offersCertificate;
    private volatile boolean agentDeclined;

    private record Problem(String why, String instead) {}

    private SshCredentials(SshSettings.Login login, SSHClient client, Instant now) {
        this.login = login;
        this.client = client;
        this.now = now;
    }

    static SshCredentials of(
            SshSettings.Login login, SSHClient client, SshKeyLoader files, Instant now, Deadline deadline)
            throws UnusableKeyException {
        var credentials = new SshCredentials(login, client, now);
        var keys = login.keys();
        if (keys.file().isPresent()) {
            credentials.addKeyFile(keys.file().get(), files.read(keys.file().get(), keys.passphrase(), client));
        }
        if (keys.agent().isPresent()) {
            credentials.addAgentKeys(new SshAgent(keys.agent().get(), deadline));
        }
        if (credentials.authMethods.isEmpty()) {
            var problem = credentials.problems.getFirst();
            throw new UnusableKeyException(problem.why(), problem.instead());
        }
        return credentials;
    }

    List<AuthMethod> authMethods() {
        return List.copyOf(authMethods);
    }

    /// What is wrong with our credentials, also if the login works without them.
    List<String> problems() {
        return problems.stream().map(Problem::why).toList();
    }

    boolean hasAgentDeclined() {
        return agentDeclined;
    }

    /// Explains that the host took none of the offers.
    ScriptOutcome.NotSent explainRefusal() {
        var refused =
                "it refuses my " + (offersCertificate ? "certificate and my key" : "key") + " for user " + login.user();
        if (!problems.isEmpty()) {
            var problem = problems.getLast();
            var why = agentDeclined ? problem.why() : refused + ", and " + problem.why();
            return new ScriptOutcome.NotSent(HostView.Obstacle.LOGIN, why, problem.instead());
        }
        var key = login.keys()
                .file()
                .map(file -> "the public key of " + file)
                .orElse("a key of the agent (`ssh-add -L`)");
        return new ScriptOutcome.NotSent(
                HostView.Obstacle.LOGIN,
                refused,
                "Add " + key + " to that user's authorized_keys."
                        + (offersCertificate ? " Or check TrustedUserCAKeys and the certificate's principals." : "")
                        + (login.jump().isPresent()
                                ? " If that line has a `from=` option, the option must allow the jump host."
                                : ""));
    }

    private void addKeyFile(Path file, KeyProvider key) throws UnusableKeyException {
        SshUserCertificate.findProblemBeside(file, now).ifPresent(this::skipCertificate);
        var certificate = SshUserCertificate.readBeside(file)
                .filter(one -> one.findProblem(now).isEmpty());
        try {
            if (certificate.isPresent() && !certificate.get().matchesKey(key.getPublic())) {
                skipCertificate("the certificate " + certificate.get().name() + " is for another key");
            } else if (certificate.isPresent()) {
                offersCertificate = true;
                authMethods.add(
                        new PublicKeyAuth(certificate.get().blob(), (algorithm, data) -> sign(key, algorithm, data)));
            }
        } catch (IOException e) {
            throw new UnusableKeyException("the private key " + file + " cannot be used", "Replace it.");
        }
        authMethods.add(new AuthPublickey(key));
    }

    private byte[] sign(KeyProvider key, String algorithm, byte[] data) throws IOException {
        var algorithms = client.getTransport().getConfig().getKeyAlgorithms();
        var signature = Factory.Named.Util.create(algorithms, algorithm).newSignature();
        signature.initSign(key.getPrivate());
        signature.update(data);
        return new Buffer.PlainBuffer()
                .putString(algorithm)
                .putBytes(signature.encode(signature.sign()))
                .getCompactData();
    }

    private void addAgentKeys(SshAgent agent) {
        try {
            agent.listIdentities().forEach(identity -> addAgentKey(agent, identity));
        } catch (UnusableKeyException e) {
            problems.add(new Problem(e.toOutcome().why(), e.toOutcome().instead()));
        }
    }

    private void addAgentKey(SshAgent agent, AgentIdentity identity) {
        var certificate = SshUserCertificate.of("in " + agent, identity.getKeyBlob());
        var problem = certificate.flatMap(one -> one.findProblem(now));
        if (problem.isPresent()) {
            skipCertificate(problem.get());
        } else if (authMethods.size() == MAX_OFFERED_KEYS) {
            problems.add(new Problem(
                    agent + " holds more keys than the " + MAX_OFFERED_KEYS + " that I offer",
                    "Give the bot an agent of its own, with only its key."));
        } else {
            offersCertificate |= certificate.isPresent();
            authMethods.add(new PublicKeyAuth(
                    identity.getKeyBlob(), (algorithm, data) -> sign(agent, identity, algorithm, data)));
        }
    }

    private byte[] sign(SshAgent agent, AgentIdentity identity, String algorithm, byte[] data) throws IOException {
        try {
            return agent.sign(identity, algorithm, data);
        } catch (IOException e) {
            problems.add(new Problem(
                    agent + " refuses to sign my login",
                    "Add a key that needs no confirmation and no touch: ssh-add without -c."));
            agentDeclined = true;
            throw e;
        }
    }

    private void skipCertificate(String why) {
        problems.add(new Problem(why, "Get a new certificate. I read it at each login, so no reload is needed."));
    }
}
