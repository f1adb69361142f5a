package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.SharedHostGuard;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/// A host that steps can work on: reached, with a unit of systemd that owns etcd.
public record EtcdHost(HostView.Reached host, HostView.UnitFacts unit) {
    /// Makes the plan for the host at this address, or refuses if the host cannot be worked on.
    public static Planned planOnHost(
            Address address, ClusterState seen, RefusalFactory refusals, Function<EtcdHost, Planned> plan) {
        var refusal = refuseIfUnusable(address, seen, refusals);
        return refusal.isPresent()
                ? refusal.get()
                : plan.apply(seen.host(address).flatMap(EtcdHost::of).orElseThrow());
    }

    /// Refuses unless the host was reached, and a unit runs etcd there.
    public static Optional<Refusal> refuseIfUnusable(Address address, ClusterState seen, RefusalFactory refusals) {
        // A member that shares its host goes by a label, under which no host is found.
        var unreachedHost = seen.sharedHostsOf(address).stream()
                .flatMap(shared -> seen.host(shared).stream())
                .filter(HostView.Unreached.class::isInstance)
                .findFirst();
        return switch (seen.host(address).or(() -> unreachedHost).orElse(null)) {
            case null ->
                SharedHostGuard.refuseIfOnSharedHost(address, seen)
                        .or(() -> Optional.of(refusals.hostUnknown(address, seen.name())));
            case HostView.Unreached unreached -> Optional.of(refusals.hostUnreached(unreached));
            case HostView.Reached reached ->
                switch (reached.facts().owner()) {
                    case HostView.Foreign(var name, _) -> Optional.of(refusals.foreignManager(address, name));
                    case HostView.Pod(var pod) ->
                        Optional.of(refusals.foreignManager(
                                address, "the StatefulSet " + pod.set().name()));
                    case HostView.Nobody(var why) -> Optional.of(refusals.noUnit(address, why));
                    case HostView.Unit _ -> Optional.empty();
                };
        };
    }

    /// Returns empty if the host was not reached, or no unit runs etcd there.
    public static Optional<EtcdHost> of(HostView view) {
        return view instanceof HostView.Reached host
                ? host.unit().map(unit -> new EtcdHost(host, unit))
                : Optional.empty();
    }

    /// Returns the host of this view if it holds this member's data.
    static Optional<EtcdHost> ifHoldsDataOf(Optional<HostView> view, MemberId member) {
        return view.flatMap(EtcdHost::of)
                .filter(place ->
                        place.wal().filter(log -> log.member().equals(member)).isPresent());
    }

    public SystemdLauncher launcher() {
        return switch (unit.supervisor()) {
            case SystemdUnit _ -> new UnitLauncher(this);
            case StaticPod _ -> new StaticPodLauncher(this);
        };
    }

    public Address address() {
        return host.address();
    }

    public HostView.Facts facts() {
        return host.facts();
    }

    public Optional<HostView.DataDirectory> dataFacts() {
        return host.facts().data();
    }

    /// Returns whose write-ahead log the data directory holds, if it holds one.
    public Optional<WalIdentity> wal() {
        return host.wal();
    }

    /// Returns the data directory. Call it only after the guards have checked that there is one.
    public String dataDirectory() {
        return dataFacts().orElseThrow().path();
    }

    /// Returns the users who keep the unit's user from its data.
    public SortedSet<String> wrongDataOwners() {
        return facts().wrongDataOwners();
    }

    /// Returns the user that the data has to belong to. The directory's owner wins over a unit that runs as root,
    /// because a wrapper may drop privileges. Flatcar's does, to `ETCD_USER`. Without `User=`,
    /// systemd starts as root.
    public String dataOwner() {
        if (!wrongDataOwners().isEmpty()) {
            return unit.user();
        }
        return dataFacts()
                .map(HostView.DataDirectory::owner)
                .filter(owner -> !owner.isEmpty())
                .or(() -> Optional.of(unit.user()).filter(user -> !user.matches("|root")))
                .or(this::findWrapperUser)
                .orElse("root");
    }

    private Optional<String> findWrapperUser() {
        return unit.script().endsWith("/etcd-wrapper")
                ? Optional.ofNullable(unit.environment().get("ETCD_USER"))
                : Optional.empty();
    }

    /// Whether an undo should start etcd here again: it runs or systemd keeps restarting it, and it has data. A unit
    /// that somebody stopped stays stopped.
    boolean restartsOnUndo() {
        return !unit.stopped()
                && dataFacts().filter(HostView.DataDirectory::tellsWhoItIs).isPresent();
    }

    /// A static pod whose manifest is outside kubelet's folder.
    boolean hasParkedManifest() {
        return unit.supervisor().isParked();
    }

    public HostFocus focus() {
        return new HostFocus(
                address(), unit.name(), dataDirectory(), unit.walDirectory().orElse(""));
    }
}
