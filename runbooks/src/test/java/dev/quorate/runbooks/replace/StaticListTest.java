package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A wiped member starts from its static list, which may give it other ids than it has in the cluster by now.
class StaticListTest {
    private static RunbookCall replacing(long term, long revision) {
        return new RunbookCall(
                new ReplaceMember(),
                "replace member 10.0.1.2",
                SceneFactory.OLD.of(3).silent(2).host(2, host -> {
                    host.crashLoops();
                    host.wal = Optional.of(new WalIdentity(Scene.id(9), new ClusterId(77)));
                    host.end = Optional.of(new LogEnd(term, 3, 3, term, false));
                    host.database = Optional.of(DatabaseEnd.of(revision, 3));
                }));
    }

    @Test
    void a_log_that_never_had_a_leader_or_a_key_is_no_obstacle() {
        assertThat(replacing(1, 1).plan().title()).startsWith("replace member 10.0.1.2");
    }

    @Test
    void a_foreign_log_that_had_either_is_left_alone() {
        assertThat(List.of(replacing(2, 1), replacing(1, 500)))
                .allSatisfy(asked -> assertThat(asked.refusal().text()).contains("Do not delete that data"));
    }
}
