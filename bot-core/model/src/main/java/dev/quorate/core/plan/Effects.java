package dev.quorate.core.plan;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Everything that the engine must know about an action to run it. It is neither stored nor hashed.
///
/// - `quorum`: what the guard checks before it
/// - `explains`: the differences between two observations that do not stop a run once the action has begun
/// - `needs`: what is tried before anything changes
public record Effects(Change quorum, Via via, Pace pace, Lifecycle etcd, Set<Fact> explains, List<Need> needs) {
    public Effects {
        explains = Set.copyOf(explains);
        needs = List.copyOf(needs);
    }

    /// Where the action is sent.
    public sealed interface Via {
        record Nowhere() implements Via {}

        /// The leader's connections decide etcd's verdict on a change of members, and only it can hand over the lead.
        record Leader() implements Via {}

        record Endpoint(Url url) implements Via {}

        record Host(Address address) implements Via {}
    }

    /// What the time for the action, or for the check after it, depends on.
    public enum Pace {
        /// Takes a moment, whatever the size of the database.
        PROMPT,
        /// Reads or writes a whole database on a host.
        COPIES_DATA,
        /// Rewrites the database of a member, which answers nothing meanwhile. No timeout ends that.
        BLOCKS_MEMBER,
        /// Downloads a database, and may take as long as bytes keep arriving.
        DOWNLOADS_DATA,
        /// Starts a member that reads its database before it answers.
        LOADS_DATA,
        /// Starts a member that may first have to receive the database from the leader.
        RECEIVES_DATA;

        public boolean loads() {
            return this == LOADS_DATA || this == RECEIVES_DATA;
        }
    }

    /// What the action does to the etcd process on its host.
    public sealed interface Lifecycle {
        record Untouched() implements Lifecycle {}

        /// Stops it and keeps it from starting.
        record Stopped() implements Lifecycle {}

        /// Starts the member that will answer at `peerUrl`.
        record Started(String unit, Url peerUrl) implements Lifecycle {}

        /// Starts a member again that an earlier step has stopped.
        record Resumed() implements Lifecycle {}

        /// Takes the manifest away from kubelet. A running kubelet then ends the pod.
        record LeftToKubelet() implements Lifecycle {}

        /// Gives kubelet the manifest. A running kubelet then starts the pod.
        record HandedToKubelet() implements Lifecycle {}
    }

    /// A part of the cluster's state that an action changes.
    public sealed interface Fact {
        /// The unit, the process and the data on this host.
        record Host(Address address) implements Fact {}

        /// The entry, the health and the version of this member.
        record Member(MemberId id) implements Fact {}

        /// The same for the member at this peer URL, whose id is not known in advance.
        record MemberAt(Url peerUrl) implements Fact {}

        /// The process of this member, which exits when it learns of its removal.
        record Exit(MemberId id) implements Fact {}

        /// The role of the learner at this peer URL.
        record Promotion(Url peerUrl) implements Fact {}

        /// Every alarm of this kind.
        record Alarms(Alarm.Kind kind) implements Fact {}

        /// The cluster's id.
        record Identity() implements Fact {}
    }

    /// The effects of a call to the leader that changes the cluster.
    static Effects ofLeaderCall(Change quorum, Fact... explains) {
        return ofApi(quorum, new Via.Leader(), Pace.PROMPT, new Need.Administration())
                .withExplainedFacts(explains);
    }

    /// The effects of adding a member.
    static Effects ofAdd(Change quorum, Url peerUrl) {
        Need[] needs = {new Need.Administration(), new Need.Newcomer(peerUrl), new Need.NoAlarm(Alarm.Kind.CORRUPT)};
        return ofApi(quorum, new Via.Leader(), Pace.PROMPT, needs).withExplainedFacts(new Fact.MemberAt(peerUrl));
    }

    /// The effects of an action that touches no host.
    static Effects ofApi(Change quorum, Via via, Pace pace, Need... needs) {
        return new Effects(quorum, via, pace, new Lifecycle.Untouched(), Set.of(), List.of(needs));
    }

    /// The effects of a call that works through the database of the member at this endpoint.
    static Effects ofDatabaseCall(Url endpoint, Pace pace) {
        return ofApi(new Change.None(), new Via.Endpoint(endpoint), pace, new Need.Administration());
    }

    /// The effects of a command that changes files on a host, and neither a process nor the quorum.
    static Effects ofFileChange(Address host, Pace pace, Need... needs) {
        return ofUnitChange(host, new Change.None(), pace, new Lifecycle.Untouched(), needs);
    }

    /// Like that, for a command that takes only a moment.
    static Effects ofFileChange(Address host, Need... needs) {
        return ofFileChange(host, Pace.PROMPT, needs);
    }

    /// etcd reads its certificates at each handshake, so its process is left alone.
    static Effects ofCertificates(Action.OnCertificates action, Change quorum) {
        var folders = action.files().stream()
                .map(file -> new Probe.Directory(action.host(), folderOf(file)))
                .distinct();
        return ofUnitChange(action.host(), quorum, Pace.PROMPT, new Lifecycle.Untouched(), folders.toArray(Need[]::new))
                .withExplainedFacts();
    }

    /// The effects of masking and stopping a unit.
    static Effects ofMaskAndStop(Address host, Change quorum) {
        Need[] needs = {new Probe.Directory(host, "/run/systemd/system.control"), new Probe.Reload(host)};
        return ofUnitChange(host, quorum, Pace.PROMPT, new Lifecycle.Stopped(), needs);
    }

    static Effects ofStart(Action.Starts start, Change quorum, Pace pace) {
        var started = new Lifecycle.Started(start.unit(), start.peerUrl());
        return ofUnitChange(start.host(), quorum, pace, started, new Need.Startable(start.host(), start.peerUrl()));
    }

    /// The effects of changing what a boot starts. For a static pod that means moving its manifest.
    static Effects ofBootChange(Address host, String unit, Lifecycle ofPod) {
        if (!Container.isKubelet(unit)) {
            return ofFileChange(host, new Probe.Directory(host, "/etc/systemd/system"), new Probe.Reload(host));
        }
        var manifests = new Probe.Directory(host, folderOf(Container.MANIFEST));
        var parked = new Probe.Directory(host, folderOf(Container.PARKED));
        return ofUnitChange(host, new Change.None(), Pace.PROMPT, ofPod, manifests, parked);
    }

    static Effects ofLock(Address host, String unit) {
        var needs = new ArrayList<>(
                ofBootChange(host, unit, new Lifecycle.Untouched()).needs());
        needs.add(new Probe.Directory(host, StartLock.directory(unit)));
        return ofFileChange(host, needs.toArray(Need[]::new));
    }

    static String folderOf(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /// The effects of a command that may start or stop etcd on a host.
    static Effects ofUnitChange(Address host, Change quorum, Pace pace, Lifecycle etcd, Need... needs) {
        return new Effects(quorum, new Via.Host(host), pace, etcd, Set.of(new Fact.Host(host)), List.of(needs));
    }

    /// Returns a copy that explains exactly these facts.
    Effects withExplainedFacts(Fact... facts) {
        return new Effects(quorum, via, pace, etcd, Set.of(facts), needs);
    }

    /// Returns the host that the action runs on, if any.
    public Optional<Address> host() {
        return via instanceof Via.Host(var address) ? Optional.of(address) : Optional.empty();
    }

    public Optional<Lifecycle.Started> starts() {
        return etcd instanceof Lifecycle.Started started ? Optional.of(started) : Optional.empty();
    }

    public boolean stops() {
        return etcd instanceof Lifecycle.Stopped;
    }

    public boolean resumes() {
        return etcd instanceof Lifecycle.Resumed;
    }

    /// Whether the action asks systemd to start the unit.
    public boolean runsUnit() {
        return starts().isPresent() || resumes();
    }

    /// Whether the action can start etcd, so that the gate must be asked before it.
    public boolean mayStartEtcd() {
        return switch (etcd) {
            case Lifecycle.Started _, Lifecycle.Resumed _, Lifecycle.HandedToKubelet _ -> true;
            case Lifecycle.Untouched _, Lifecycle.Stopped _, Lifecycle.LeftToKubelet _ -> false;
        };
    }

    /// Whether it would start etcd on a host whose unit is in this state. A static pod needs both a running kubelet
    /// and its manifest, or a copy of that.
    public boolean startsEtcdOf(HostView.UnitFacts unit) {
        var hasManifest = !unit.supervisor().isParked()
                || !unit.rivals().isEmpty()
                || (unit.isStartLocked() && starts().isPresent());
        var starts = etcd instanceof Lifecycle.HandedToKubelet ? unit.awaitsManifest() : runsUnit() && hasManifest;
        return !unit.running() && starts;
    }

    /// Whether the endpoints have nothing new to report afterwards.
    public boolean touchesOnlyFiles() {
        return via instanceof Via.Host && etcd instanceof Lifecycle.Untouched;
    }
}
