package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotLogin;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.settings.ShellWords;
import java.util.Optional;

/// What a restore means for logins: it brings back the snapshot's users and passwords. A snapshot that locks the bot
/// out is not refused, because it may be the only copy of the data, and clients have logins of their own.
record LoginAfterRestore(Snapshot snapshot, Clients clients) {

    boolean canBotLogIn() {
        return describeLockout().isEmpty();
    }

    /// For a restore by a plan or by hand.
    Optional<Remark> warning() {
        if (snapshot.login() instanceof SnapshotLogin.NotNeeded(var isNeededNow)
                && (isNeededNow || clients.mustLogIn())) {
            return Optional.of(Remark.warning(
                    "Authentication is off in this snapshot, so a copy with authentication on is restored."
                            + " It has the snapshot's users, and my own user with the role root."
                            + " Clients whose users or passwords are newer stay out until you add those again."));
        }
        return describeLockout()
                .map(why -> why + ". Clients also need the passwords from the time of the snapshot.")
                .map(text -> Remark.warning(text));
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        warning().ifPresent(remarks::add);
        if (!canBotLogIn()) {
            remarks.add(
                    "I start all members without logging in, so I cannot verify their health or compare their data.");
            snapshot.alarms().stream()
                    .map(Alarm::kind)
                    .distinct()
                    .forEach(kind -> remarks.add(
                            Remark.Kind.WARNING,
                            "The snapshot has a " + kind
                                    + " alarm, which I cannot disarm without a login. etcd refuses writes"
                                    + " until you run `etcdctl alarm disarm`."));
            remarks.add(
                    Remark.Kind.AFTERWARDS,
                    "etcd has the users and passwords of the snapshot. " + describeCure() + " Then ask "
                            + BotCommand.HEALTH + ".");
        }
        return remarks.build();
    }

    private Optional<String> describeLockout() {
        return switch (snapshot.login()) {
            case SnapshotLogin.Unknown _, SnapshotLogin.NotNeeded _, SnapshotLogin.Works _ -> Optional.empty();
            case SnapshotLogin.Unchecked _ ->
                Optional.of("This restore may lock me out: checking my password against the snapshot takes too long");
            case SnapshotLogin.Fails fails -> Optional.of("This restore locks me out: " + fails.describeCause());
        };
    }

    private String describeCure() {
        if (!(snapshot.login() instanceof SnapshotLogin.Fails(var cause, var name))) {
            return "If I had a different password when the snapshot was saved, put that password into my"
                    + " auth.password-file.";
        }
        var user = ShellWords.quote(name);
        var grant = "`etcdctl --user=root user grant-role " + user + " root`";
        return switch (cause) {
                    case NO_CREDENTIALS ->
                        "Add auth.username and auth.password-file to this cluster in my configuration, and restart me.";
                    case NO_SUCH_USER ->
                        "To let me in, run `etcdctl --user=root user add " + user + "` and " + grant + ".";
                    case OTHER_PASSWORD ->
                        "To let me in, run `etcdctl --user=root user passwd " + user
                                + "`. Log in with root's old password, and enter my current password as"
                                + " the new one.";
                    case NOT_ROOT -> "To let me in, run " + grant + ".";
                }
                + " If root's old password is lost, a client certificate with the common name root logs in without it,"
                + " once etcd has `client-cert-auth`.";
    }
}
