package dev.quorate.deploy.serve;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Refuses changes to etcd once this bot has lost leadership. The database cannot keep a stalled bot away from etcd,
/// so the bot checks its own clock right before each change.
record LeaderOnlyEtcd(EtcdPort etcd, BooleanSupplier mayAct) implements EtcdPort, ForwardingEtcdReader {
    static final CallOutcome NOT_LEADING_BOT = new CallOutcome.Refused(
            "this bot is no longer the active bot, so it did nothing; the active bot will check the cluster");

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return mayAct.getAsBoolean() ? etcd.call(call, via, deadline) : NOT_LEADING_BOT;
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return mayAct.getAsBoolean()
                ? etcd.save(call, via, still, bytes -> mayAct.getAsBoolean() && transfer.shouldContinue(bytes))
                : NOT_LEADING_BOT;
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(endpoint);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return new LeaderOnlyKeyWriter(etcd.openKeyWriter(via, deadline), mayAct);
    }
}
