package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.AdvertisedClientUrls;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Members that serve, and advertise no URL at which a client could reach them. Those URLs are never dialed: they are
/// compared with the endpoints that answer and with what the hosts show.
public final class ClientUrlDetector implements Detector {
    private static final String ADVERTISE_VARIABLE = "ETCD_ADVERTISE_CLIENT_URLS";
    private static final String AFFECTED_CLIENTS =
            "Clients that take their endpoints from the member list, such as Patroni and etcdctl --cluster,";

    private static final Code URL_WRONG = new Code("client-url-wrong", Layer.CLUSTER, Severity.WARNING);
    private static final Code URL_UNCONFIRMED = new Code("client-url-unconfirmed", Layer.CLUSTER, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return List.of();
        }
        var urls = new AdvertisedClientUrls(seen);
        var all = clear.healthyVoters().stream()
                .filter(Member::started)
                .sorted(Comparator.comparing(Member::where))
                .flatMap(member -> seen.answeringAs(member.id()).stream()
                        .map(view -> new AdvertisedUrls(
                                member, new ObservedMember(seen, clear, view), urls.advertisedBy(member))))
                .toList();
        var wrong = all.stream().filter(one -> one.findFault(all).isPresent()).toList();
        if (wrong.isEmpty()) {
            return detectForeignUrls(all).stream().toList();
        }
        var summary = "Clients cannot reach " + listHosts(wrong) + " through the member list.";
        var finding = (wrong.size() == 1
                        ? URL_WRONG.on(wrong.getFirst().member().address(), summary)
                        : URL_WRONG.inCluster(summary))
                .shownBy(wrong.stream()
                        .map(one -> one.member().where() + " advertises "
                                + one.findFault(all).orElseThrow() + ".")
                        .map(fault -> Clue.read(seen.at(), fault))
                        .toList())
                .meaning(AFFECTED_CLIENTS
                        + " are affected. Clients with fixed endpoints are not, and the data is safe.");
        // A member that is down comes first, and no other can be restarted meanwhile.
        var isAnyDown = all.size() < clear.voters().size();
        return List.of(isAnyDown ? finding.as(Severity.NOTE) : finding.curedBy(adviseCorrection(wrong, all)));
    }

    private static Optional<Finding> detectForeignUrls(List<AdvertisedUrls> all) {
        var foreign = all.stream()
                .filter(one -> !one.urls().isEmpty() && one.urls().stream().allMatch(one::isUnknownAddress))
                .toList();
        if (foreign.isEmpty()) {
            return Optional.empty();
        }
        var summary = "The client URLs of " + listHosts(foreign) + " name addresses that are not on the host, such as "
                + foreign.getFirst().urls().getFirst() + ".";
        var meaning = "That is normal behind NAT or a load balancer. " + AFFECTED_CLIENTS
                + " fail if these are old addresses.";
        return Optional.of(URL_UNCONFIRMED.inCluster(summary).meaning(meaning));
    }

    private static List<Cure> adviseCorrection(List<AdvertisedUrls> wrong, List<AdvertisedUrls> all) {
        var cures = new ArrayList<Cure>();
        wrong.stream().filter(one -> !one.isCorrected(all)).forEach(one -> cures.add(one.adviseEdit()));
        if (wrong.stream().allMatch(one -> one.observed().restartsOnEdit())) {
            cures.add(new Cure.ByHand("Change one host at a time, because kubelet restarts etcd at once."));
        } else {
            var first = wrong.getFirst().member().address();
            var restart = wrong.size() == 1 ? BotCommand.restart(first) : BotCommand.RESTART_MEMBERS;
            cures.add(new Cure.Command("etcd advertises the corrected URL after a restart.", restart));
        }
        return cures;
    }

    private static String listHosts(List<AdvertisedUrls> members) {
        return Amounts.list(
                members.stream().map(one -> one.member().where()).distinct().toList());
    }

    private record AdvertisedUrls(Member member, ObservedMember observed, List<Url> urls) {

        /// Returns what it advertises and why that is of no use. One usable URL is enough.
        Optional<String> findFault(List<AdvertisedUrls> all) {
            if (urls.isEmpty()) {
                return Optional.of("no client URL").filter(_ -> servesRemoteClients());
            }
            var faults = urls.stream()
                    .flatMap(url -> findFault(url, all).map(why -> url + ", " + why).stream())
                    .toList();
            return Optional.of(String.join("; ", faults)).filter(_ -> faults.size() == urls.size());
        }

        private Optional<String> findFault(Url url, List<AdvertisedUrls> all) {
            if (url.address().isLocal()) {
                return Optional.of("which makes each client connect to its own machine")
                        .filter(_ -> servesRemoteClients());
            }
            if (url.equals(dialedUrl())) {
                return Optional.empty();
            }
            if (pointsToOtherMember(url, all)) {
                return Optional.of("which belongs to another member");
            }
            if (isOwn(url)) {
                return findFaultOnOwnHost(url);
            }
            if (observed.inspection()
                    .filter(inspection -> inspection.lookups().unresolved().contains(url.host()))
                    .isPresent()) {
                return Optional.of("and its own host cannot resolve that name");
            }
            // Behind NAT no host has its address, so the others must have theirs.
            var isOdd = isUnknownAddress(url)
                    && all.size() > 1
                    && all.stream()
                            .allMatch(other -> other.member.equals(member)
                                    || other.urls.stream().anyMatch(other::isOnHost));
            return Optional.of("and its host does not have that address").filter(_ -> isOdd);
        }

        /// On another port of that host there may be a load balancer.
        private boolean pointsToOtherMember(Url url, List<AdvertisedUrls> all) {
            return all.stream()
                    .anyMatch(other -> !other.member.equals(member)
                            && other.dialedUrl().port() == url.port()
                            && (isOwn(url) ? other.dialedUrl().equals(url) : other.member.hasPeerUrlAt(url.address())));
        }

        private Optional<String> findFaultOnOwnHost(Url url) {
            if (member.hasPeerUrl(url)) {
                return Optional.of("which is its peer URL");
            }
            if (listenUrls().stream()
                    .anyMatch(own -> own.port() == url.port() && own.scheme().equals(url.scheme()))) {
                return Optional.empty();
            }
            if (url.port() == dialedUrl().port()) {
                return Optional.of("but that port uses " + dialedUrl().scheme())
                        .filter(_ -> !url.scheme().equals(dialedUrl().scheme())
                                && (url.host().equals(dialedUrl().host())
                                        || listenUrls().stream().anyMatch(own -> own.port() == url.port())));
            }
            var listeners = observed.inspection().map(HostExam::listeners).orElse(List.of());
            var isClosed = isOnHost(url)
                    && listeners.stream().anyMatch(one -> one.program().startsWith("etcd"))
                    && listeners.stream().noneMatch(one -> one.port() == url.port());
            return isClosed ? Optional.of("but nothing listens on that port") : Optional.empty();
        }

        /// An etcd that listens only on loopback is meant for local clients and tunnels. The endpoints alone do not
        /// show that, so without a login the other members decide.
        private boolean servesRemoteClients() {
            if (isAllOnBotsMachine()) {
                return false;
            }
            if (!listenUrls().isEmpty()) {
                return listenUrls().stream()
                        .anyMatch(url -> !url.address().isLocal()
                                || List.of("0.0.0.0", "::").contains(url.host()));
            }
            return !dialedUrl().address().isLocal()
                    && (hasNoLogin()
                            || otherMembers()
                                    .flatMap(other -> other.clientUrls().stream())
                                    .anyMatch(url -> !url.address().isLocal()));
        }

        /// As a cluster for development is.
        private boolean isAllOnBotsMachine() {
            return dialedUrl().address().isLocal()
                    && otherMembers()
                            .allMatch(other -> other.hasPeerUrlAt(member.host())
                                    || other.peerUrls().stream()
                                            .allMatch(url -> url.address().isLocal()));
        }

        private boolean hasNoLogin() {
            return observed.seen().host(observed.host()).orElse(null) instanceof HostView.Unreached away
                    && away.obstacle() == HostView.Obstacle.NOT_CONFIGURED;
        }

        /// An address that several members advertise is a load balancer's.
        boolean isUnknownAddress(Url url) {
            return !observed.addresses().isEmpty()
                    && url.host().matches("[0-9.]+")
                    && !url.address().isLocal()
                    && !isOwn(url)
                    && otherMembers().noneMatch(other -> other.isAt(url.address()));
        }

        private boolean isOwn(Url url) {
            return member.hasPeerUrlAt(url.address())
                    || url.host().equalsIgnoreCase(dialedUrl().host())
                    || isOnHost(url);
        }

        private boolean isOnHost(Url url) {
            return observed.addresses().contains(url.host()) && !url.address().isLocal();
        }

        /// Whether only the restart is missing.
        boolean isCorrected(List<AdvertisedUrls> all) {
            return readUrls(ADVERTISE_VARIABLE).stream()
                    .anyMatch(url -> findFault(url, all).isEmpty());
        }

        Cure adviseEdit() {
            var example = listenUrls().stream().findFirst().orElse(dialedUrl());
            return observed.settings()
                    .set(
                            AdvisedSetting.ADVERTISE_CLIENT_URLS,
                            new Url(example.scheme(), member.host().value(), example.port()))
                    .withSuffix(", or use another URL that clients can reach")
                    .toCure(member.address());
        }

        /// The configured endpoint. An observation knows it by the host of the member's peer URL.
        private Url dialedUrl() {
            return Url.parse(observed.view().evidence().source())
                    .orElse(observed.view().endpoint());
        }

        private Stream<Member> otherMembers() {
            return observed.memberList().stream().filter(other -> !other.equals(member));
        }

        private List<Url> listenUrls() {
            return readUrls("ETCD_LISTEN_CLIENT_URLS");
        }

        private List<Url> readUrls(String variable) {
            return observed.unit().map(unit -> UnitUrls.of(unit, variable)).orElse(List.of());
        }
    }
}
