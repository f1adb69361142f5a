package dev.quorate.core.approval;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Risk;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A permit tells the runner what was approved and who approved it.
class PermitTest {
    @Test
    void it_is_for_the_request_that_was_approved_and_names_the_votes() {
        var request = ApprovalDecisionTest.request(Plans.replace(), 1, false, false);
        var vote = ApprovalDecisionTest.yes(request, ApprovalDecisionTest.BOB);
        assertThat(ApprovalDecisionTest.with(
                        request, List.of(), vote, ApprovalDecisionTest.BOB, ApprovalDecisionTest.SOON))
                .isInstanceOfSatisfying(ApprovalDecision.Permitted.class, permitted -> {
                    var permit = permitted.permit();
                    assertThat(permit.plan()).isEqualTo(request.plan());
                    assertThat(permit.digest()).isEqualTo(request.digest());
                    assertThat(permit.votes()).containsExactly(vote);
                });
    }

    @Test
    void a_request_says_how_many_of_whom_it_needs_and_who_does_not_count() {
        var rule = new Rule(2, Set.of("sre", "etcd-oncall"), Duration.ofMinutes(15), false, false, false, false);
        var request = Request.of(Plans.replace(), rule, ApprovalDecisionTest.POSTED, Origin.UNKNOWN);
        assertThat(request.describeNeededVotes()).isEqualTo("needs 2 approvals from etcd-oncall or sre (not alice)");
    }

    @Test
    void a_request_is_held_to_the_standard_rule_of_its_plan_s_risk() {
        var plan = Plans.replace();
        var request =
                Request.of(plan, ApprovalPolicy.defaults().ruleFor(plan), ApprovalDecisionTest.POSTED, Origin.UNKNOWN);
        assertThat(request.plan()).isEqualTo(plan);
        assertThat(request.rule()).isEqualTo(ApprovalPolicy.defaults().ruleFor(plan.risk()));
        assertThat(request.expires())
                .isEqualTo(ApprovalDecisionTest.POSTED.plus(request.rule().expires()));
        assertThat(ApprovalPolicy.defaults().ruleFor(Risk.DISASTER).approvals()).isEqualTo(2);
    }
}
