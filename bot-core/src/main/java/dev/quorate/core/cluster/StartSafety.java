package dev.quorate.core.cluster;

import dev.quorate.core.cluster.HostView.DataDirectory;
import dev.quorate.core.cluster.HostView.WalIdentity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether etcd may start on a host from the data that lies there. It may not if it would vote without
/// remembering what it has acknowledged, or if the election that follows could overwrite committed writes anywhere.
///
/// - `seen`: must hold the stored data of all hosts
/// - `voters`: how many the cluster has; only used without a quorum, when there may be no member list
public record StartSafety(ClusterState seen, Address host, ClusterId cluster, int voters) {

    /// Why etcd must stay stopped. `why` and `instead` are whole sentences. `lasts` is false if another look may help.
    public record Danger(String why, String instead, boolean lasts) {}

    /// One member's data. `end` is unknown while its etcd runs. It `votes` if etcd runs or is being started there.
    private record Copy(Address host, DataExtent extent, Optional<LogEnd> end, boolean votes) {

        /// Whether the other has committed something that this one lacks.
        boolean lacks(Copy other) {
            // The index in a database that is in use differs among equals, so only revisions can be compared.
            if (isOnlyADatabase() || other.isOnlyADatabase()) {
                return other.extent.revision() > (isOnlyADatabase() ? extent.revision() : extent.atMost());
            }
            return other.extent.revision() > extent.atMost()
                    || other.end.map(LogEnd::commit).orElse(other.extent.index()) > extent.index();
        }

        private boolean isOnlyADatabase() {
            return end.isEmpty() && extent.atMost() == Long.MAX_VALUE && extent.revision() > 0;
        }

        /// Whether this one may win an election although it lacks what the other has committed.
        boolean mayOverrule(Copy other) {
            return end.isPresent()
                    ? other.end
                            .filter(theirs -> theirs.isOverruledBy(end.get()))
                            .isPresent()
                    : lacks(other);
        }

        String words() {
            return host + " has " + extent.words();
        }
    }

    public Optional<Danger> danger() {
        var data = data(host);
        if (data.isEmpty()) {
            return unread();
        }
        return data.get()
                .wal()
                .map(log -> identity(log).or(() -> memory(data.get())).or(() -> beside(data.get())))
                .orElseGet(() -> forgetful(data.get().path() + " on " + host + " holds no data of any member."));
    }

    private Optional<Danger> identity(WalIdentity log) {
        if (!log.cluster().equals(cluster)) {
            return lasting(
                    "The data on " + host + " belongs to cluster " + log.cluster() + ", not to " + cluster + ".",
                    "Keep etcd stopped there, delete nothing, and ask `diagnose " + host + "`.");
        }
        var listed = members();
        if (!listed.isEmpty() && listed.stream().noneMatch(member -> member.id().equals(log.member()))) {
            return lasting(
                    "The data on " + host + " belongs to member " + log.member() + ", which is not in the member list.",
                    "A removed member cannot return. Keep etcd stopped there, and ask `diagnose " + host + "`.");
        }
        return seen.hosts().stream()
                .map(HostView::address)
                .filter(other -> !other.equals(host)
                        && isStarted(other)
                        && data(other).flatMap(DataDirectory::wal).equals(Optional.of(log)))
                .findFirst()
                .flatMap(other -> lasting(
                        host + " and " + other + " both hold the data of member " + log.member() + ".",
                        "One of them has the wrong disk or a copy. Keep etcd stopped on " + host + "."));
    }

    private Optional<Danger> memory(DataDirectory data) {
        if (data.damaged()) {
            return forgetful("The write-ahead log on " + host + " is damaged.");
        }
        if (data.end().isEmpty()) {
            return unread();
        }
        if (data.end().get().term() <= 1 || (hasNoKey(data) && isWrittenElsewhere())) {
            return forgetful("The data on " + host + " is empty: etcd has begun anew there under the member's old id.");
        }
        return data.times().filter(DataTimes::isOfACopy).isPresent()
                ? forgetful("The data on " + host
                        + " was copied there, and may lack writes that the member has acknowledged.")
                : Optional.empty();
    }

    private Optional<Danger> beside(DataDirectory data) {
        return switch (seen.health()) {
            case ClusterHealth.Clear health -> besideQuorum(new Copies(seen, health));
            case ClusterHealth.NoQuorum _ -> withoutQuorum(data);
            case ClusterHealth.Blind _ ->
                Optional.of(new Danger("The members do not agree on one cluster.", "Ask `diagnose`.", false));
        };
    }

    private Optional<Danger> besideQuorum(Copies copies) {
        return switch (copies.standing(host)) {
            case Copies.Covered _ -> Optional.empty();
            case Copies.Further _, Copies.Apart _ ->
                recoverFrom(host, "A start would overwrite data that the cluster lacks: " + copies.words(host) + ".");
            case Copies.Unsure _ ->
                lasting(
                        "I cannot tell whether the cluster has all data of " + host
                                + ": it has compacted that revision.",
                        "Keep etcd stopped there. `preview replace member " + host + "` says how to find out.");
            case Copies.Ruined _, Copies.Unread _ -> unread();
        };
    }

    /// Raft loses nothing as long as no voter has lost data. These are the signs that one has.
    private Optional<Danger> withoutQuorum(DataDirectory data) {
        var own = copy(host).orElseThrow();
        var all = addresses().flatMap(address -> copy(address).stream()).toList();
        var voting = all.stream().filter(Copy::votes).toList();
        return voting.stream()
                .filter(other -> other.mayOverrule(own))
                .findFirst()
                .flatMap(other -> recoverFrom(
                        host, own.words() + ", and only " + other.words() + ". An election could overwrite the rest."))
                .or(() -> all.stream()
                        .filter(further -> isOutvoted(further, own, voting))
                        .findFirst()
                        .flatMap(further -> recoverFrom(
                                further.host(),
                                further.words() + ", and " + own.words()
                                        + ". A start could elect a leader that lacks the difference.")))
                .or(() -> unknownVoter(all))
                .or(() -> bornLater(data, voting))
                .or(() -> seenFurther(voting));
    }

    private boolean isOutvoted(Copy further, Copy own, List<Copy> voting) {
        return own.mayOverrule(further)
                || isMajority(voting.stream().filter(one -> one.lacks(further)).count());
    }

    /// A voter that is empty or unread gives its vote to anybody, while the newest data may be out of sight.
    private Optional<Danger> unknownVoter(List<Copy> read) {
        var unread = addresses()
                .filter(address -> read.stream().noneMatch(copy -> copy.host().equals(address)))
                .filter(address -> seen.facts(address).isEmpty() || hasOurLog(address))
                .toList();
        return unread.stream()
                .filter(this::isStarted)
                .findFirst()
                .map(other -> new Danger(
                        "etcd is started on " + other + ", and I cannot read how far its data goes.",
                        "Ask again. If that stays so, ask `diagnose " + other + "`.",
                        false))
                .or(() -> read.stream()
                        .filter(copy -> !unread.isEmpty() && copy.votes())
                        .filter(copy ->
                                copy.end().filter(end -> end.term() <= 1).isPresent())
                        .findFirst()
                        .flatMap(empty -> lasting(
                                empty.host() + " would vote with empty data, and " + unread.getFirst()
                                        + " may hold the newest.",
                                "Stop etcd on " + empty.host() + ", then ask again.")));
    }

    /// Members that began empty may have written more since than this host ever had.
    private Optional<Danger> bornLater(DataDirectory own, List<Copy> voting) {
        var others = voting.stream().filter(copy -> !copy.host().equals(host)).toList();
        var isOlder = !others.isEmpty()
                && !hasNoKey(own)
                && others.stream()
                        .allMatch(other -> data(other.host())
                                .flatMap(DataDirectory::times)
                                .flatMap(DataTimes::born)
                                .flatMap(born -> own.times()
                                        .filter(times -> times.written().isBefore(born)))
                                .isPresent());
        return isOlder
                ? lasting(
                        "The data of all started members was created after the last write on " + host
                                + ". They may have begun empty.",
                        "Keep etcd stopped on " + host + ", delete nothing, and ask `diagnose`.")
                : Optional.empty();
    }

    private Optional<Danger> seenFurther(List<Copy> voting) {
        return seen.before()
                .filter(then -> then.cluster().equals(cluster))
                .filter(then -> isMajority(voting.stream()
                        .filter(copy -> copy.extent().atMost() < then.revision())
                        .count()))
                .flatMap(then -> lasting(
                        "The cluster had revision " + then.revision()
                                + ". A start would give a majority to members that have less.",
                        "Bring back the member with the newest data first. `diagnose` shows what each has."));
    }

    private Optional<Copy> copy(Address address) {
        var votes = address.equals(host) || isStarted(address);
        return answer(address)
                .filter(status -> status.clusterId().equals(cluster))
                .map(status -> new Copy(address, DataExtent.of(status), Optional.empty(), true))
                .or(() -> data(address)
                        .filter(_ -> hasOurLog(address))
                        .flatMap(data ->
                                DataExtent.of(data).map(extent -> new Copy(address, extent, data.end(), votes))));
    }

    private Optional<EndpointView.Status> answer(Address address) {
        return seen.answered().stream()
                .filter(view ->
                        !address.equals(host) && view.endpoint().address().equals(address))
                .map(EndpointView.Answered::status)
                .findFirst();
    }

    /// Returns the member list as the most advanced member has it; none if nobody answers.
    private List<Member> members() {
        return seen.health() instanceof ClusterHealth.Clear health ? health.members() : seen.lastMemberList();
    }

    private Stream<Address> addresses() {
        return Stream.concat(
                        seen.hosts().stream().map(HostView::address),
                        seen.answered().stream().map(view -> view.endpoint().address()))
                .distinct();
    }

    private boolean isWrittenElsewhere() {
        return addresses()
                .flatMap(address -> copy(address).stream())
                .anyMatch(copy -> copy.extent().revision() > 1);
    }

    private static boolean hasNoKey(DataDirectory data) {
        return data.database().filter(stored -> stored.revision() <= 1).isPresent();
    }

    /// etcd does not start from a damaged log, so such a member never votes.
    private boolean hasOurLog(Address address) {
        return data(address)
                .filter(data -> !data.damaged() || data.database().isPresent())
                .flatMap(DataDirectory::wal)
                .filter(log -> log.cluster().equals(cluster))
                .isPresent();
    }

    private boolean isStarted(Address address) {
        return seen.unit(address).filter(unit -> !unit.stopped()).isPresent()
                && data(address).filter(DataDirectory::damaged).isEmpty();
    }

    private boolean isMajority(long votes) {
        return 2 * votes > voters;
    }

    private Optional<DataDirectory> data(Address address) {
        return seen.facts(address).flatMap(HostView.Facts::data);
    }

    private Optional<Danger> forgetful(String why) {
        return lasting(
                why + " The member would vote without knowing what it has acknowledged.",
                "Keep etcd stopped there, and ask `"
                        + (seen.health() instanceof ClusterHealth.Clear ? "replace member " + host : "diagnose")
                        + "`.");
    }

    private Optional<Danger> recoverFrom(Address source, String why) {
        return lasting(why, "Keep etcd stopped on " + host + ", and ask `recover cluster from " + source + "`.");
    }

    private Optional<Danger> unread() {
        return Optional.of(new Danger(
                "I cannot read how far the data on " + host + " goes.",
                "Ask again. If that stays so, ask `diagnose " + host + "`.",
                false));
    }

    private static Optional<Danger> lasting(String why, String instead) {
        return Optional.of(new Danger(why, instead, true));
    }
}
