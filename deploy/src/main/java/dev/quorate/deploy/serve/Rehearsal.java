package dev.quorate.deploy.serve;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.People.Account;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.journal.SqliteJournal;
import dev.quorate.runbooks.Runbooks;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Runs a replacement from the ask to the closing summary, with an in-memory cluster and clock and its own record. A
/// warm JVM needs milliseconds for it. The first time takes a second, which no user should have to wait for.
record Rehearsal(Path record) {
    /// Long, because a bot with little processor time needs tens of seconds for the first one.
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Place PLACE = new Place("console:rehearsal", "t1");
    private static final Account ASKER = new Account("unix", "asker");
    private static final Account APPROVER = new Account("unix", "approver");

    /// Returns false if the rehearsal failed, so that the bot can report that at its start.
    boolean play() throws InterruptedException {
        var clock = new SettableClock(Instant.parse("2026-01-01T03:00:00Z"));
        var cluster = new SimulatedCluster(new ClusterName("rehearsal"), 3, clock);
        cluster.wipe(2);
        var chat = new ScriptedChat("console");
        try (var journal = SqliteJournal.open(record);
                var engine = new Engine(new Parts(
                        List.of(new Watched(cluster.inventory(List.of(PLACE.room())), cluster, cluster)),
                        Runbooks.all(),
                        policy(),
                        people(),
                        journal.store(),
                        clock))) {
            engine.connect(List.of(chat));
            engine.handle(new Incoming(ASKER, PLACE, "replace member 10.0.1.2 because of a rehearsal"));
            if (!(chat.await(Rehearsal::isAnswer, TIMEOUT) instanceof Notice.CardShown(var card))) {
                return false;
            }
            engine.handle(new Incoming(
                    APPROVER, PLACE, "approve " + card.request().plan().digest().brief()));
            return chat.await(Rehearsal::isOver, TIMEOUT) instanceof Notice.RunChanged(_, _, var state, _)
                    && state == RunState.DONE;
        }
    }

    private static boolean isAnswer(Notice notice) {
        return notice instanceof Notice.CardShown
                || notice instanceof Notice.Refused
                || notice instanceof Notice.Broken;
    }

    private static boolean isOver(Notice notice) {
        return notice instanceof Notice.Broken
                || (notice instanceof Notice.RunChanged(_, _, var state, _)
                        && (state.over() || !state.underWay()));
    }

    /// Whatever the configuration says, one vote is enough here.
    private static Policy policy() {
        var rule = new Rule(1, Set.of("rehearsal"), Duration.ofMinutes(15), false, false);
        return new Policy(Map.of(Risk.CHANGING, rule, Risk.DESTRUCTIVE, rule, Risk.DISASTER, rule));
    }

    private static Roster people() {
        return new Roster(Map.of(
                ASKER,
                new Person("asker", Set.of("rehearsal")),
                APPROVER,
                new Person("approver", Set.of("rehearsal"))));
    }
}
