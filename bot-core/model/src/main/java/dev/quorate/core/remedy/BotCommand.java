package dev.quorate.core.remedy;

import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A command that the bot advises. Cures and sentences hold this value, so that none spells a command by hand. In a
/// sentence it prints itself in backticks.
///
/// - `object`: what follows the verb; empty if nothing does
/// - `clause`: what follows the verb's second word, as in `with 10.0.1.4`; empty if it is left out
public record BotCommand(Verb verb, String object, String clause) {
    /// The commands that the bot ever advises, with the words that the grammar has for them.
    public enum Verb {
        REPLACE_MEMBER("replace member", "with"),
        REPLACE_MEMBERS("replace members", "with"),
        ADD_MEMBER("add member", "at"),
        ADD_MEMBERS("add members"),
        PROMOTE_MEMBER("promote member"),
        PROMOTE_PROXY("promote proxy"),
        REMOVE_MEMBER("remove member"),
        MOVE_MEMBER("move member", "to"),
        RECOVER_CLUSTER("recover cluster from", "lost"),
        RESTORE_CLUSTER("restore cluster from", "lost"),
        RESTORE_KEYS("restore keys", "from"),
        REVERT_KEYS("revert keys", "from"),
        RESTART_MEMBER("restart member"),
        RESTART_MEMBERS("restart members"),
        SAVE_SNAPSHOT("save snapshot"),
        DEFRAGMENT_CLUSTER("defragment cluster"),
        FREE_SPACE("free space"),
        START_MEMBER("start member"),
        STOP_MEMBER("stop member"),
        MOUNT_DISK("mount disk on"),
        FIX_OWNER("fix owner on"),
        FIX_PEER_URL("fix peer url of"),
        MOVE_LEADER("move leader to"),
        RENEW_CERTIFICATES("renew certificates"),
        ACCEPT_DATA_LOSS("accept data loss"),
        DIAGNOSE("diagnose"),
        HEALTH("health"),
        LOGS("logs"),
        SPACE("space"),
        STATUS("status"),
        RESUME("resume"),
        RETRY("retry"),
        ABORT("abort"),
        EXPLAIN("explain"),
        /// A command that was given as text and has none of these verbs. The object holds all of it.
        OTHER("");

        private final String leadingWords;
        private final String clauseWord;

        Verb(String leadingWords) {
            this(leadingWords, "");
        }

        Verb(String leadingWords, String clauseWord) {
            this.leadingWords = leadingWords;
            this.clauseWord = clauseWord;
        }
    }

    /// The word with which the object of a recovery names a directory on its host.
    public static final String BACKUP = "backup";

    public static final BotCommand RESTART_MEMBERS = of(Verb.RESTART_MEMBERS, "");
    public static final BotCommand SAVE_SNAPSHOT = of(Verb.SAVE_SNAPSHOT, "");
    public static final BotCommand DEFRAGMENT = of(Verb.DEFRAGMENT_CLUSTER, "");
    public static final BotCommand FREE_SPACE = of(Verb.FREE_SPACE, "");
    public static final BotCommand RENEW_CERTIFICATES = of(Verb.RENEW_CERTIFICATES, "");
    public static final BotCommand ACCEPT_DATA_LOSS = of(Verb.ACCEPT_DATA_LOSS, "");
    public static final BotCommand DIAGNOSE = of(Verb.DIAGNOSE, "");
    public static final BotCommand HEALTH = of(Verb.HEALTH, "");
    public static final BotCommand SPACE = of(Verb.SPACE, "");
    public static final BotCommand STATUS = of(Verb.STATUS, "");

    public static BotCommand replace(Address member) {
        return of(Verb.REPLACE_MEMBER, member.value());
    }

    public static BotCommand replace(Address member, Address newHost) {
        return replace(List.of(member), List.of(newHost));
    }

    /// Without `newHosts`, each member stays on its own.
    public static BotCommand replace(List<Address> members, List<Address> newHosts) {
        return new BotCommand(
                members.size() == 1 ? Verb.REPLACE_MEMBER : Verb.REPLACE_MEMBERS,
                joinHosts(members),
                joinHosts(newHosts));
    }

    public static BotCommand add(String name, Address host) {
        return new BotCommand(Verb.ADD_MEMBER, name, host.value());
    }

    public static BotCommand promote(Address learner) {
        return of(Verb.PROMOTE_MEMBER, learner.value());
    }

    public static BotCommand promoteProxy(Address host) {
        return of(Verb.PROMOTE_PROXY, host.value());
    }

    public static BotCommand remove(Address member) {
        return of(Verb.REMOVE_MEMBER, member.value());
    }

    public static BotCommand remove(MemberId member) {
        return of(Verb.REMOVE_MEMBER, member.hex());
    }

    public static BotCommand move(Address member, Address newHost) {
        return new BotCommand(Verb.MOVE_MEMBER, member.value(), newHost.value());
    }

    public static BotCommand recover(Address survivor) {
        return of(Verb.RECOVER_CLUSTER, survivor.value());
    }

    public static BotCommand recover(AsideCopy backup) {
        return of(Verb.RECOVER_CLUSTER, backup.host() + " " + BACKUP + " " + backup.word());
    }

    public static BotCommand restore(Snapshot snapshot) {
        return of(Verb.RESTORE_CLUSTER, snapshot.fileName());
    }

    public static BotCommand restore(RestorePoint point) {
        return of(Verb.RESTORE_CLUSTER, point.word());
    }

    /// `when` is a moment's word, or the name of a snapshot.
    public static BotCommand restoreKeys(KeyPattern keys, String when) {
        return new BotCommand(Verb.RESTORE_KEYS, keys.word(), when);
    }

    /// `changes` is all that follows `from`, such as `54 to 57`.
    public static BotCommand revertKeys(KeyPattern keys, String changes) {
        return new BotCommand(Verb.REVERT_KEYS, keys.word(), changes);
    }

    /// Undoes what the run of this plan has done to keys.
    public static BotCommand revertRun(String plan) {
        return revertKeys(KeyPattern.ALL, "plan " + plan);
    }

    /// Asks what has happened to these keys.
    public static BotCommand changes(KeyPattern keys) {
        return of(Verb.OTHER, "changes " + keys.word());
    }

    public static BotCommand restart(Address member) {
        return of(Verb.RESTART_MEMBER, member.value());
    }

    public static BotCommand add(List<Address> hosts) {
        return of(Verb.ADD_MEMBERS, joinHosts(hosts));
    }

    public static BotCommand start(Address member) {
        return of(Verb.START_MEMBER, member.value());
    }

    public static BotCommand stop(Address host) {
        return of(Verb.STOP_MEMBER, host.value());
    }

    public static BotCommand mountDisk(Address host) {
        return of(Verb.MOUNT_DISK, host.value());
    }

    public static BotCommand fixOwner(Address host) {
        return of(Verb.FIX_OWNER, host.value());
    }

    public static BotCommand fixPeerUrl(Address member) {
        return of(Verb.FIX_PEER_URL, member.value());
    }

    public static BotCommand moveLeader(Address to) {
        return of(Verb.MOVE_LEADER, to.value());
    }

    public static BotCommand diagnose(Address host) {
        return of(Verb.DIAGNOSE, host.value());
    }

    public static BotCommand logs(Address host) {
        return of(Verb.LOGS, host.value());
    }

    public static BotCommand resume(OpenRun run) {
        return of(Verb.RESUME, run.plan());
    }

    public static BotCommand retry(OpenRun run) {
        return of(Verb.RETRY, run.plan());
    }

    public static BotCommand abort(OpenRun run) {
        return of(Verb.ABORT, run.plan());
    }

    public static BotCommand explain(OpenRun run) {
        return of(Verb.EXPLAIN, run.plan());
    }

    /// The object without the name of a backup.
    public String subject() {
        return backup().isPresent() ? object.split(" ", 2)[0] : object;
    }

    /// The directory that a recovery starts from, unless that is the member's own.
    public Optional<String> backup() {
        var words = object.split(" " + BACKUP + " ", 2);
        return verb == Verb.RECOVER_CLUSTER && words.length == 2 ? Optional.of(words[1]) : Optional.empty();
    }

    /// Returns this recovery or restore without these hosts.
    public BotCommand losing(List<Address> hosts) {
        return new BotCommand(verb, object, joinHosts(hosts));
    }

    /// Whether it asks for a start of etcd on one of these hosts, from the data that is there or as a new member.
    public boolean startsAnyOf(Set<Address> hosts) {
        return (verb == Verb.START_MEMBER || verb == Verb.RESTART_MEMBER)
                && hosts.stream().map(Address::value).anyMatch(object::equals);
    }

    /// The command as a person types it.
    public String typed() {
        return verb == Verb.OTHER
                ? object
                : verb.leadingWords
                        + (object.isEmpty() ? "" : " " + object)
                        + (clause.isEmpty() ? "" : " " + verb.clauseWord + " " + clause);
    }

    /// The words with which the phrase of its runbook begins. `replace members` also plans for one with a new host.
    public String phraseStart() {
        return (verb == Verb.REPLACE_MEMBER && !clause.isEmpty() ? Verb.REPLACE_MEMBERS : verb).leadingWords;
    }

    /// Reads what [#typed()] has printed, as the store has it.
    public static BotCommand parse(String typed) {
        return Stream.of(Verb.values())
                .filter(verb -> verb != Verb.OTHER && (typed + " ").startsWith(verb.leadingWords + " "))
                .findFirst()
                .map(verb -> {
                    var rest =
                            typed.substring(verb.leadingWords.length()).strip().split(" " + verb.clauseWord + " ", 2);
                    return new BotCommand(verb, rest[0], rest.length == 2 ? rest[1] : "");
                })
                .orElseGet(() -> of(Verb.OTHER, typed));
    }

    @Override
    public String toString() {
        return "`" + typed() + "`";
    }

    private static BotCommand of(Verb verb, String object) {
        return new BotCommand(verb, object, "");
    }

    private static String joinHosts(List<Address> hosts) {
        return hosts.stream().map(Address::value).collect(Collectors.joining(","));
    }
}
