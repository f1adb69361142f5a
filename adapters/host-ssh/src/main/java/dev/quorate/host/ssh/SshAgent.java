package dev.quorate.host.ssh;

import com.hierynomus.sshj.userauth.agent.AgentIdentity;
import com.hierynomus.sshj.userauth.agent.AgentProxy;
import com.hierynomus.sshj.userauth.agent.UnixSocketAgentConnection;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// An ssh-agent. Each request has a connection of its own, so the agent may restart.
record SshAgent(Path socket, Deadline deadline) {
    /// An agent that waits for somebody to confirm must not use up the time of the login, or the host gets the blame.
    private static final Duration TIMEOUT = Duration.ofMillis(1200);

    private interface Request<T> {
        T sendTo(AgentProxy agent) throws IOException;
    }

    List<AgentIdentity> listIdentities() throws UnusableKeyException {
        try {
            var identities = sendRequest(AgentProxy::getIdentities);
            if (identities.isEmpty()) {
                throw new UnusableKeyException(
                        this + " has no key, or is locked",
                        "Add the bot's key: SSH_AUTH_SOCK=" + socket + " ssh-add KEY");
            }
            return identities;
        } catch (IOException e) {
            throw new UnusableKeyException(
                    this + " does not answer", "Start it as the bot's user, and add the bot's key with ssh-add.");
        }
    }

    byte[] sign(AgentIdentity identity, String algorithm, byte[] data) throws IOException {
        var flags = algorithm.equals(PublicKeyAuth.RSA_WITH_SHA_2) ? AgentProxy.SSH_AGENT_RSA_SHA2_512 : 0;
        return sendRequest(agent -> agent.sign(identity.getKeyBlob(), data, flags));
    }

    /// sshj would wait for the agent forever. An interrupt closes its socket.
    private <T> T sendRequest(Request<T> request) throws IOException {
        var task = Deadline.start(() -> {
            try (var agent = new AgentProxy(new UnixSocketAgentConnection(socket.toString()))) {
                return request.sendTo(agent);
            }
        });
        try {
            return task.get(deadline.orSooner(TIMEOUT).remainingMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(this + " gave no answer");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public String toString() {
        return "the ssh-agent at " + socket;
    }
}
