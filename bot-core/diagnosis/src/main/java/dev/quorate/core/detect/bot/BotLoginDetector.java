package dev.quorate.core.detect.bot;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Optional;

/// etcd answers, and turns the bot away.
public final class BotLoginDetector implements Detector {
    static final Code LOGIN_REFUSED = new Code("bot-login-refused", Layer.BOT, Severity.CRITICAL);
    static final Code LACKS_ROLE = new Code("bot-lacks-role", Layer.BOT, Severity.CRITICAL);

    private static final String BOT_FAULT_NOTE = "The problem is on my side. The cluster itself may be healthy.";

    @Override
    public List<Finding> in(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> member.vitals().denial().map(denial -> toFinding(denial, member)).stream())
                .findFirst()
                .or(() -> detectUnexplainedDenial(seen))
                .map(finding -> finding.meaning(describeImpact(seen)))
                .stream()
                .toList();
    }

    /// Asking for the reason takes another login, for which the first answer may not have had the time.
    private static Optional<Finding> detectUnexplainedDenial(ClusterState seen) {
        return ObservedMember.all(seen).stream()
                .flatMap(member -> member.silence().stream())
                .filter(silent -> silent.kind() == EndpointView.Silence.DENIED
                        && seen.exam().of(silent.endpoint()).isPresent())
                .findFirst()
                .map(silent -> LOGIN_REFUSED
                        .at(new Subject.Bot(), "etcd refuses my login.")
                        .shownBy(Clue.read(silent.evidence().at(), silent.endpoint() + ": " + silent.why() + "."))
                        .curedBy(new Cure.ByHand("Check auth.username and auth.password-file in my configuration, and"
                                + " that this user has the role root. If the login was only slow, ask again.")));
    }

    private static Finding toFinding(Vitals.Denial denial, ObservedMember member) {
        var credentials = member.vitals().credentials();
        var user = TextEscaper.sanitizeName(credentials
                .user()
                .or(() ->
                        credentials.identity().flatMap(own -> own.certificate().commonName()))
                .orElse(""));
        var bot = new Subject.Bot();
        var found = switch (denial) {
            case NO_USER ->
                LOGIN_REFUSED
                        .at(bot, "etcd asks for a login, but my configuration has none.")
                        .curedBy(new Cure.ByHand("Add auth.username and auth.password-file to this cluster in my"
                                + " configuration, and restart me. The user needs the role root."));
            case WRONG_PASSWORD ->
                LOGIN_REFUSED
                        .at(bot, "etcd refuses my password for the user " + user + ".")
                        .curedBy(new Cure.ByHand("Check that this user exists, and put its password into the file that"
                                + " auth.password-file names in my configuration. I read it at each login."));
            case TOKEN_REFUSED ->
                LOGIN_REFUSED
                        .at(bot, "etcd accepts my password, but then refuses the token that it gave me.")
                        .curedBy(new Cure.ByHand("Check that all members have the same --auth-token, and that their"
                                + " clocks are right."));
            case NOT_ROOT -> credentials.user().isPresent() ? explainMissingRole(user) : explainCommonName(user);
        };
        return found.shownBy(
                Clue.read(member.view().evidence().at(), member.view().endpoint() + " denies me access."));
    }

    private static Finding explainMissingRole(String user) {
        return LACKS_ROLE
                .at(new Subject.Bot(), "My user " + user + " does not have etcd's role root.")
                .curedBy(new Cure.ByHand(
                        "Grant the role as etcd's root user. Add your usual endpoint and certificate options.",
                        grantRoot(user)));
    }

    /// etcd gives the same answer for an unknown user as for one without the role.
    private static Finding explainCommonName(String name) {
        return LACKS_ROLE
                .at(
                        new Subject.Bot(),
                        "The common name of my certificate, " + name + ", is no user of etcd, or lacks the role root.")
                .curedBy(new Cure.ByHand(
                        "Configure the certificate or the password of a user with the role root. If " + name
                                + " is meant to be my user, grant it the role instead, with your usual options.",
                        grantRoot(name)));
    }

    private static String grantRoot(String user) {
        return "etcdctl --user=root user grant-role " + ShellWords.quote(user) + " root";
    }

    /// A password that was right before a restore may be wrong after it.
    private static String describeImpact(ClusterState seen) {
        return !seen.lineage().setAside().isEmpty()
                        && seen.snapshots().stream().anyMatch(one -> one.login() instanceof SnapshotLogin.Fails)
                ? BOT_FAULT_NOTE
                        + " If this began with a restore, etcd now has the users and passwords of that snapshot."
                : BOT_FAULT_NOTE;
    }
}
