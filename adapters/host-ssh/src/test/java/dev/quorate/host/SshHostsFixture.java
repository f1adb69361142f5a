package dev.quorate.host;

import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.host.ssh.SshSettings;

/// Makes hosts with connections of their own, and with a [Redactor] that knows none of our secrets.
public final class SshHostsFixture {
    private SshHostsFixture() {}

    public static SshHosts create(SshSettings settings, Clock clock) {
        return new SshHosts(settings, clock, new Redactor(), new SshConnectionFactory(clock));
    }
}
