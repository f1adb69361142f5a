package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.redaction.Redaction;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Redacts etcd's own messages, because they go on cards and into the record, and an error may quote the request.
/// Member names, IDs and URLs stay unchanged, because plans are built from them.
public record RedactedEtcd(EtcdPort etcd, Redaction redaction) implements EtcdPort {
    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        return hidden(etcd.observe(endpoint, deadline));
    }

    private EndpointView hidden(EndpointView view) {
        return switch (view) {
            case EndpointView.Silent(var url, var evidence, var kind, var why) ->
                new EndpointView.Silent(url, evidence, kind, redaction.line(why));
            case EndpointView.Answered(var url, var evidence, var status, var reading) ->
                new EndpointView.Answered(url, evidence, status, hidden(reading));
        };
    }

    @Override
    public EndpointView glance(Url endpoint, Duration deadline) {
        return hidden(etcd.glance(endpoint, deadline));
    }

    @Override
    public void onDisconnect(Runnable listener) {
        etcd.onDisconnect(listener);
    }

    @Override
    public DataHash hash(Url endpoint, long revision, Duration deadline) {
        var hash = etcd.hash(endpoint, revision, deadline);
        return switch (hash) {
            case DataHash.Failed(var why) -> new DataHash.Failed(redaction.line(why));
            case DataHash.Unable(var why) -> new DataHash.Unable(redaction.line(why));
            case DataHash.Hashed _, DataHash.Behind _, DataHash.Compacted _ -> hash;
        };
    }

    @Override
    public Shared has(StoredChange change, Url endpoint, Duration deadline) {
        return etcd.has(change, endpoint, deadline);
    }

    @Override
    public StoredMembers members(Url endpoint, Duration deadline) {
        return etcd.members(endpoint, deadline);
    }

    @Override
    public Probe.Result mayAdminister(Url endpoint, Duration deadline) {
        var result = etcd.mayAdminister(endpoint, deadline);
        return result instanceof Probe.Result.Unmet(var why) ? new Probe.Result.Unmet(redaction.line(why)) : result;
    }

    @Override
    public Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        return etcd.vitals(endpoint, parts, deadline);
    }

    @Override
    public Outcome call(EtcdCall call, Url via, Duration deadline) {
        return hidden(etcd.call(call, via, deadline));
    }

    @Override
    public Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
        return hidden(etcd.save(call, via, still, transfer));
    }

    private Outcome hidden(Outcome outcome) {
        return switch (outcome) {
            // Its notes are our own text and need no redaction.
            case Outcome.Done done -> done;
            case Outcome.Refused(var why) -> new Outcome.Refused(redaction.line(why));
            case Outcome.NotNow(var why) -> new Outcome.NotNow(redaction.line(why));
            case Outcome.Unknown(var why) -> new Outcome.Unknown(redaction.line(why));
        };
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return etcd.isIntact(snapshot);
    }

    @Override
    public List<Snapshot> snapshots() {
        return etcd.snapshots();
    }

    private EndpointView.Reading hidden(EndpointView.Reading reading) {
        return switch (reading) {
            case EndpointView.Current current -> current;
            case EndpointView.NotCurrent(var why, var members) ->
                new EndpointView.NotCurrent(redaction.line(why), members);
        };
    }
}
