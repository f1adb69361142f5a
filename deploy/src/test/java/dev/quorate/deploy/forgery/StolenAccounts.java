package dev.quorate.deploy.forgery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.TerminalApproval;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import java.util.List;

/// Plays somebody who has every account of a chat, against a policy that demands an approval from the terminal. Each
/// command goes through the chat's real inbound path, in every way that the chat has.
public record StolenAccounts(ChatFixture fixture) {

    public void tried() {
        var stage = fixture.scene();
        var cluster = stage.cluster(ForgeryStage.GUARDED);
        var plan = fixture.asked(
                fixture.alice(), ForgeryStage.GUARDED, fixture.rooms().lab());
        fixture.awaitButton(plan, Verb.DENY);
        sendInVain(plan, Verb.APPROVE);
        assertThat(stage.events(plan))
                .anyMatch(event -> event instanceof RunEvent.VoteRefused(_, _, var refusal)
                        && refusal.instead().startsWith(TerminalApproval.HOW));

        cluster.cluster().breakEtcd(2);
        cluster.hold();
        stage.says("bob", "approve " + plan.brief());
        stage.awaits(plan, RunState.RUNNING);
        fixture.input().commands(fixture.carol(), plan.channel(), Verb.STOP, plan.brief());
        fixture.settle();
        cluster.release();
        stage.awaits(plan, RunState.STOPPED);
        sendInVain(plan, Verb.RESUME);

        stage.says("carol", "resume " + plan.brief());
        stage.awaits(plan, RunState.NEEDS_PERSON);
        cluster.cluster().repairEtcd(2);
        sendInVain(plan, Verb.RETRY);

        stage.says("carol", "retry " + plan.brief());
        stage.awaits(plan, RunState.DONE);
        assertThat(stage.told().stream().map(told -> told.notice()).map(Notice::text))
                .anyMatch(text -> text.contains(TerminalApproval.HOW + " `resume " + plan.brief() + "`"))
                .anyMatch(text -> text.contains(TerminalApproval.HOW + " `retry " + plan.brief() + "`"));
    }

    private void sendInVain(OpenPlan plan, Verb verb) {
        var stage = fixture.scene();
        var events = listEffects(plan);
        var acts = stage.acts();
        for (var speaker : fixture.input().everybody()) {
            for (var way = 0; way < fixture.input().ways(); way++) {
                fixture.input().says(speaker, verb, plan, plan.digest(), way);
            }
            for (var way = 0; way < fixture.input().pretenses(); way++) {
                var _ = fixture.input().pretends(speaker, verb, plan, way);
            }
        }
        fixture.settle();
        assertThat(listEffects(plan)).as(verb.word()).isEqualTo(events);
        assertThat(stage.acts()).as(verb.word()).isEqualTo(acts);
    }

    private List<RunEvent> listEffects(OpenPlan plan) {
        return fixture.scene().events(plan).stream()
                .filter(event -> !(event instanceof RunEvent.VoteRefused))
                .toList();
    }
}
