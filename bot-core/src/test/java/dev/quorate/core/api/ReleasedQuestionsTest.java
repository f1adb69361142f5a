package dev.quorate.core.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.finding.Question;
import dev.quorate.core.finding.Report;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.HealthQuestion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Each released form of a question can be implemented, and each can be called.
@SuppressWarnings("deprecation")
class ReleasedQuestionsTest {
    private static final Optional<Target> NOBODY = Optional.empty();
    private static final ClusterState SEEN = Scene.of(3).state();
    private static final Report REPORT = new HealthQuestion().answer(NOBODY, SEEN, Planner.NONE);

    private static class Unfinished implements Question {
        @Override
        public Phrase phrase() {
            return Phrase.of("weather");
        }

        @Override
        public String summary() {
            return "says how the weather is";
        }

        @Override
        public Set<Detail> details() {
            return Set.of();
        }
    }

    private static final class WithoutPlanner extends Unfinished {
        @Override
        public Report answer(Optional<Target> member, ClusterState seen) {
            return REPORT;
        }

        @Override
        public Optional<Report> followUp(Optional<Target> member, ClusterState first, ClusterState second) {
            return Optional.of(REPORT);
        }
    }

    private static final class WithPlanner extends Unfinished {
        @Override
        public Report answer(Optional<Target> member, ClusterState seen, Planner planner) {
            return REPORT;
        }

        @Override
        public Optional<Report> followUp(
                Optional<Target> member, ClusterState first, ClusterState second, Planner planner) {
            return Optional.of(REPORT);
        }
    }

    @Test
    void either_call_reaches_either_implementation() {
        assertThat(List.of(new WithoutPlanner(), new WithPlanner())).allSatisfy(question -> {
            assertThat(question.answer(NOBODY, SEEN)).isSameAs(REPORT);
            assertThat(question.answer(NOBODY, SEEN, Planner.NONE)).isSameAs(REPORT);
            assertThat(question.followUp(NOBODY, SEEN, SEEN)).containsSame(REPORT);
            assertThat(question.followUp(NOBODY, SEEN, SEEN, Planner.NONE)).containsSame(REPORT);
        });
    }

    @Test
    void a_question_without_an_answer_says_what_it_lacks() {
        var question = new Unfinished();

        assertThatThrownBy(() -> question.answer(NOBODY, SEEN))
                .hasMessageEndingWith("Unfinished must implement answer");
        assertThatThrownBy(() -> question.answer(NOBODY, SEEN, Planner.NONE))
                .hasMessageEndingWith("Unfinished must implement answer");
        assertThat(question.followUp(NOBODY, SEEN, SEEN)).isEmpty();
        assertThat(question.followUp(NOBODY, SEEN, SEEN, Planner.NONE)).isEmpty();
    }
}
