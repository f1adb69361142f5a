package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.detect.certificates.MemberCertificate;
import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.detect.facts.HostCures;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The host does not have an address that etcd's settings name: it has got another, or the settings are wrong.
public final class LostAddressCause implements HostCause {

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    private static final Code ADDRESS_MISSING = new Code("address-missing", Layer.HOST, Severity.WARNING);

    @Override
    public Optional<Finding> detect(ObservedHost host) {
        var addresses = routableAddresses(host).stream().limit(5).toList();
        var evidence = host.evidence("The host has " + String.join(", ", addresses) + " now.");
        return ObservedMember.at(host.address(), host.seen())
                .flatMap(member -> detectNewAddress(host, member))
                .or(() -> detectWrongListenUrl(host))
                .map(found -> addresses.isEmpty() ? found : found.shownBy(evidence));
    }

    /// Whether the host has the address of its peer URL. Empty for a name, and if the addresses were not read.
    public static Optional<Boolean> hasPeerAddress(ObservedMember member) {
        var addresses = member.addresses();
        return peerAddress(member).filter(_ -> !addresses.isEmpty()).map(addresses::contains);
    }

    private static Optional<String> peerAddress(ObservedMember member) {
        return MemberCertificate.peerUrl(member).map(Url::host).filter(IPV4.asMatchPredicate());
    }

    /// Behind NAT no host has its address. So etcd must have failed over it, or be the only one that lacks it and be
    /// cut off.
    private static Optional<Finding> detectNewAddress(ObservedHost host, ObservedMember member) {
        if (hasPeerAddress(member).orElse(true)) {
            return Optional.empty();
        }
        var old = peerAddress(member).orElseThrow();
        var failure = host.lastStart()
                .find(PortOrLockCause.BAD_ADDRESS_LINE)
                .filter(line -> line.group(1).equals(old));
        var ofOthers = member.others().stream().flatMap(other -> hasPeerAddress(other).stream());
        var isCutOff = host.symptoms().blockedPorts().stream()
                        .anyMatch(blocked -> blocked.port().host().equals(old))
                && ofOthers.distinct().toList().equals(List.of(true));
        var isListed = member.memberList().isEmpty()
                || member.memberList().stream().anyMatch(entry -> entry.isAt(new Address(old)));
        var stuck = host.wouldHaveQuorum()
                ? ""
                : " The member list names " + old + " too, and cannot be changed without a quorum.";
        return routableAddresses(host).stream()
                .filter(IPV4.asMatchPredicate())
                .max(Comparator.comparingInt(
                        address -> Arrays.mismatch(address.split("\\.", -1), old.split("\\.", -1))))
                .filter(_ -> isListed && (failure.isPresent() || isCutOff))
                .map(now -> ADDRESS_MISSING
                        .on(
                                host.address(),
                                "The host of " + old + " has a new address, " + now
                                        + ", but etcd's settings still use the old one.")
                        .shownBy(
                                failure.map(StartLog.Match::toEvidence).stream().toList())
                        .meaning(HostCures.DATA_IS_FINE + stuck)
                        .curedBy(adviseOnAddress(host, old, now)));
    }

    private static List<Cure> adviseOnAddress(ObservedHost host, String old, String now) {
        var cures = new HostCures(host);
        var back = "give the host its old address back, if no other host has " + old;
        if (!host.wouldHaveQuorum()) {
            return cures.repairByHand(back);
        }
        var isTls = host.inspection()
                .filter(found -> !found.certificates().isEmpty())
                .isPresent();
        var keep =
                back + ". Or keep " + now + ": " + (isTls ? "have its certificates signed for that address, and " : "");
        var all = new ArrayList<>(cures.editSettings(settings ->
                settings.locate("listen-peer-urls").edit(keep + "write it into the listen and advertise URLs")));
        // The member list knows it by the old address until this is done.
        all.add(
                host.quorum().isPresent() ? 1 : all.size(),
                new Cure.Command(
                        "If you keep " + now + ", correct the member list:", BotCommand.fixPeerUrl(new Address(old))));
        return all;
    }

    private static Optional<Finding> detectWrongListenUrl(ObservedHost host) {
        var cures = new HostCures(host);
        var errors = new StartErrorMatcher(host);
        var orGiveBack = ". Or, if the host has lost that address and no other host has it, give it back";
        return errors.find(
                PortOrLockCause.BAD_ADDRESS_LINE,
                ADDRESS_MISSING,
                line -> "its listen URLs name " + line.group(1) + ", and the host did not have that address",
                line -> cures.repairByHand(
                        cures.settings()
                                        .locateListenUrls(url -> url.host().equals(line.group(1)))
                                        .change("correct")
                                        .toClause()
                                + orGiveBack,
                        "ip address"));
    }

    private static List<String> routableAddresses(ObservedHost host) {
        return host.addresses().stream()
                .filter(address -> !address.matches("127\\..*|169\\.254\\..*|::1|fe80:.*"))
                .toList();
    }
}
