package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.KeyValueWriter;
import dev.quorate.core.redaction.Redactor;
import java.io.IOException;
import java.time.Duration;

/// Redacts etcd's own messages, because they go on cards and into the record, and an error may quote the request.
/// Member names, IDs and URLs stay unchanged, because plans are built from them.
public record RedactingEtcd(EtcdPort etcd, Redactor redaction) implements EtcdPort, ForwardingEtcdReader {
    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return redact(etcd.observe(endpoint, deadline));
    }

    private EndpointView redact(EndpointView view) {
        return switch (view) {
            case EndpointView.Silent(var url, var evidence, var kind, var why, var last) ->
                new EndpointView.Silent(url, evidence, kind, redaction.redactLine(why), last);
            case EndpointView.Answered(var url, var evidence, var status, var reading) ->
                new EndpointView.Answered(url, evidence, status, redact(reading));
        };
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return redact(etcd.poll(endpoint, deadline));
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return redact(etcd.readV2Hash(endpoint, upToIndex, deadline));
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return redact(etcd.readHash(endpoint, revision, deadline));
    }

    private DataHash redact(DataHash hash) {
        return switch (hash) {
            case DataHash.Failed(var why) -> new DataHash.Failed(redaction.redactLine(why));
            case DataHash.Unable(var why) -> new DataHash.Unable(redaction.redactLine(why));
            case DataHash.Hashed _, DataHash.Behind _, DataHash.Compacted _ -> hash;
        };
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        var result = etcd.probeAdminRights(endpoint, deadline);
        return result instanceof Probe.Result.Unmet(var why)
                ? new Probe.Result.Unmet(redaction.redactLine(why))
                : result;
    }

    @Override
    public CallOutcome call(EtcdCall call, Url via, Duration deadline) {
        return redact(etcd.call(call, via, deadline));
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return redact(etcd.save(call, via, still, transfer));
    }

    private CallOutcome redact(CallOutcome outcome) {
        return switch (outcome) {
            // Its notes are our own text and need no redaction.
            case CallOutcome.Done done -> done;
            case CallOutcome.Refused(var why) -> new CallOutcome.Refused(redaction.redactLine(why));
            case CallOutcome.NotNow(var why) -> new CallOutcome.NotNow(redaction.redactLine(why));
            case CallOutcome.Unknown(var why) -> new CallOutcome.Unknown(redaction.redactLine(why));
        };
    }

    private EndpointView.Reading redact(EndpointView.Reading reading) {
        return switch (reading) {
            case EndpointView.Current current -> current;
            case EndpointView.NotCurrent(var why, var members) ->
                new EndpointView.NotCurrent(redaction.redactLine(why), members);
        };
    }

    /// Its requests have no key and no secret that an error could quote.
    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        return etcd.openChangeWatch(endpoint);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) throws IOException {
        return etcd.openKeyWriter(via, deadline);
    }
}
