package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.facts.AdvisedSetting;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.pod.PodAddress;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one answer to "which peer URL has this host?" for a plan that cannot rely on a quorum. The client URL says
/// nothing about it: either side may have TLS without the other.
record PeerUrlFinder(Address host, ClusterState seen) {
    private static final String LISTEN_FLAG = "listen-peer-urls";
    private static final String ADVERTISE_FLAG = "initial-advertise-peer-urls";
    private static final Url ETCD_DEFAULT = new Url("http", "localhost", 2380);

    /// The advertised URL comes first, because a recovery also corrects an outdated member list. Names are kept,
    /// because certificates may allow nothing else. A pod keeps its name, so [PodAddress] decides for it.
    Optional<Url> find() {
        var pod = seen.pod(host).map(facts -> PodAddress.of(facts, seen));
        return pod.flatMap(address ->
                        address.listPeerUrls().filter(this::isListenedFor).findFirst())
                .or(() -> readUrls(ADVERTISE_FLAG).stream()
                        .filter(url ->
                                isRoutable(url) && pod.stream().noneMatch(address -> address.isOwnName(url.host())))
                        .findFirst())
                .or(() -> recordedUrls()
                        .filter(this::mayLeadHere)
                        .filter(url ->
                                seen.hosts().size() == 1 || pod.stream().allMatch(address -> address.isResolvable(url)))
                        .findFirst())
                .or(() -> findDoubtfulUrl().isPresent() ? Optional.empty() : findListenUrl());
    }

    /// Returns the edit after which `find` has an answer. Its value is the word URL.
    String describeEdit() {
        var setting = findDoubtfulUrl().isPresent()
                ? AdvisedSetting.INITIAL_ADVERTISE_PEER_URLS
                : AdvisedSetting.LISTEN_PEER_URLS;
        return HostSettings.of(host, seen).setOutsideScript(setting, "URL").toSentence(host);
    }

    /// Says what to write in place of that word.
    String explainUrl() {
        return findDoubtfulUrl()
                .map(url -> "For " + host + ", URL is where the other members reach it now. That was " + url
                        + ", but I cannot tell whether the host still has that address.")
                .orElse("URL is where etcd has listened for its peers so far, which it logs at each start.");
    }

    private Stream<Url> recordedUrls() {
        return Stream.concat(listedUrls(), foundingUrls()).filter(this::isListenedFor);
    }

    /// Another IP address may be a former one, or belong to a network for peers. Only an address to which etcd is bound
    /// tells which. A pod's is always a former one.
    private Optional<Url> findDoubtfulUrl() {
        var isBound = isListenUrlUnset() || readUrls(LISTEN_FLAG).stream().anyMatch(PeerUrlFinder::isRoutable);
        return isBound || seen.pod(host).isPresent()
                ? Optional.empty()
                : recordedUrls().findFirst();
    }

    /// Identifies the host's vote in a plan's arithmetic, also if its URL is unknown. Never give this to etcd.
    Url seatKey() {
        return find().orElseGet(() -> onHost(ETCD_DEFAULT));
    }

    /// A stored entry without a peer URL has the client URL in its place.
    private Stream<Url> listedUrls() {
        return TrustedMemberList.of(seen).members().stream()
                .filter(member -> member.isAt(host) && !member.peerUrls().equals(member.clientUrls()))
                .map(Member::peerUrls)
                .flatMap(List::stream)
                .map(url -> isRoutable(url) ? url : onHost(url));
    }

    /// The entries of `initial-cluster` that have its name or its address.
    private Stream<Url> foundingUrls() {
        var name = readSetting("name");
        return split(readSetting("initial-cluster")).flatMap(entry -> {
            var isOwn = name.isPresent() && entry.startsWith(name.get() + "=");
            return Url.parse(entry.substring(entry.indexOf('=') + 1)).stream()
                    .filter(url -> url.address().equals(host) || (isOwn && isRoutable(url)));
        });
    }

    private Optional<Url> findListenUrl() {
        if (isListenUrlUnset()) {
            return Optional.of(onHost(ETCD_DEFAULT));
        }
        var all = readUrls(LISTEN_FLAG);
        var isBoundElsewhere = host.isIpAddress()
                && all.stream().noneMatch(url -> url.address().equals(host));
        return Stream.concat(all.stream().filter(PeerUrlFinder::isRoutable), all.stream())
                .findFirst()
                .map(url -> isBoundElsewhere && isRoutable(url) ? url : onHost(url));
    }

    /// The pods of a larger cluster cannot have worked on loopback, so their image must set the URL.
    private boolean isListenUrlUnset() {
        var isShown = seen.pod(host)
                .map(pod -> seen.hosts().size() == 1 && pod.unreadConfigMaps().isEmpty())
                .orElseGet(() ->
                        EtcdCommand.findUnitShowing(LISTEN_FLAG, host, seen).isPresent());
        return isShown && readSetting(LISTEN_FLAG).isEmpty();
    }

    /// A list may be older than a change to TLS or to another port. A container's port may be published as another.
    private boolean isListenedFor(Url url) {
        var own = readUrls(LISTEN_FLAG);
        var isContainer = seen.unit(host).flatMap(HostView.UnitFacts::container).isPresent();
        return own.isEmpty()
                || own.stream()
                        .anyMatch(
                                one -> one.scheme().equals(url.scheme()) && (isContainer || one.port() == url.port()));
    }

    /// A list may have a former address of the host. A name may stand for any address.
    private boolean mayLeadHere(Url url) {
        return url.address().equals(host)
                || !url.address().isIpAddress()
                || readUrls(LISTEN_FLAG).stream().anyMatch(own -> own.host().equals(url.host()));
    }

    /// A host such as `$(POD_IP)` is known only at the start. The scheme and the port around it are still facts.
    private List<Url> readUrls(String flag) {
        return split(readSetting(flag))
                .flatMap(text -> Url.parse(text.replaceFirst("://([^:]*[$`].*)?:(?=\\d+$)", "://0.0.0.0:")).stream())
                .toList();
    }

    private Optional<String> readSetting(String flag) {
        var variable = SettingNames.toVariable(flag);
        var pod = seen.pod(host);
        if (pod.isPresent()) {
            var template = pod.get().template();
            return template.flag(variable)
                    .or(() -> Optional.ofNullable(template.environment().get(variable)));
        }
        return EtcdCommand.findUnitShowing(flag, host, seen).flatMap(unit -> unit.setting(variable));
    }

    private Url onHost(Url url) {
        return new Url(url.scheme(), host.value(), url.port());
    }

    private static Stream<String> split(Optional<String> list) {
        return list.stream().flatMap(text -> Stream.of(text.split(",", -1))).map(String::strip);
    }

    /// A restored v2 backup advertises a URL that other members cannot reach.
    private static boolean isRoutable(Url url) {
        return !List.of("localhost", "127.0.0.1", "::1", "0.0.0.0", "::").contains(url.host());
    }
}
