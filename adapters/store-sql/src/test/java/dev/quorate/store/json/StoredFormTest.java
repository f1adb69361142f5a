package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.PodWork;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.HaltCode;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// What has a code is stored with the same bytes as before there were codes.
final class StoredFormTest {
    private static final RunId RUN = new RunId("20261122-021140-7f3a91c2");
    private static final Refusal REFUSAL = new Refusal(RefusalCode.PLAN_EXPIRED, "No.", "Late.", "Ask.");

    private final StrictJson<Notice> json = new StrictJson<>(Notice.class, "the notice");

    @Test
    void a_refused_vote_in_the_audit_record() {
        assertThat(new EventCodec().write(RUN, 2, new RunEvent.VoteRefused("bob", "unix:bob", REFUSAL)))
                .isEqualTo("""
                    {"kind":"vote-refused","person":"bob","account":"unix:bob",\
                    "refusal":{"what":"No.","why":"Late.","instead":"Ask."}}\
                    """);
    }

    @Test
    void notices_in_the_outbox_also_inside_another() {
        var halt =
                new Notice.RunChanged(RUN, "7f3a91c2", RunState.NEEDS_PERSON, "x", Optional.of(HaltCode.HOST_REBOOTED));
        var vote = new Notice.VoteCast(RUN, "7f3a91c2", "bob", false, "x", Notice.Audience.ROOM, REFUSAL.code());
        var refused = new Notice.Refused(REFUSAL);

        assertThat(List.<Notice>of(
                        halt, vote, refused, new Notice.Abridged(halt, ""), new Notice.Timed(refused, List.of())))
                .map(notice -> json.write("the notice", StoredForm.of(notice)))
                .noneMatch(body -> body.contains("code") || body.contains("halt"));
    }

    @Test
    void hosts_to_keep_stopped_are_written_only_if_there_are_any() {
        var host = new Address("10.0.1.2");
        var finding = Findings.detect(Scene.of(3).silent(2).state()).getFirst();
        var usual = new Notice.Refused(REFUSAL, Notice.Audience.ROOM, List.of(finding));
        var held = new Notice.Refused(
                new Refusal(REFUSAL.code(), "No.", "Late.", Remedy.diagnose().keepingStopped(host)),
                Notice.Audience.ROOM,
                List.of(finding.keepingStopped(List.of(host))));
        assertThat(json.write("the notice", StoredForm.of(usual))).doesNotContain("keepStopped");
        assertThat(json.read("the notice", json.write("the notice", StoredForm.of(held))))
                .isEqualTo(StoredForm.of(held));
    }

    @Test
    void work_on_pods_reads_back_equal_without_its_effect() {
        var remedy = Remedy.of(PodWork.HOLD.advise("Hold it:", "kubectl"));
        var notice = StoredForm.of(new Notice.Refused(new Refusal(REFUSAL.code(), "No.", "Late.", remedy)));

        assertThat(json.write("the notice", notice)).doesNotContainIgnoringCase("effect");
        assertThat(json.read("the notice", json.write("the notice", notice))).isEqualTo(notice);
    }

    @Test
    void a_start_in_a_pod_has_a_command_only_if_it_needs_one() {
        var actions = new StrictJson<>(Action.class, "the action");
        var pod = new PodTarget(new Address("etcd-1.etcd"), "store", "etcd-1", "etcd", "quorate-helper-1");
        var url = new Url("http", "etcd-1.etcd", 2380);
        var usual = new PodAction.StartInPod(pod, "join-1", "etcd", url, new TreeMap<>(), List.of(), false);
        var plain = new PodAction.StartInPod(
                pod, "join-1", "etcd", url, new TreeMap<>(), List.of(), false, List.of("etcd"));

        assertThat(actions.write("the action", usual)).doesNotContain("command");
        assertThat(List.of(usual, plain))
                .allSatisfy(start -> assertThat(actions.read("the action", actions.write("the action", start)))
                        .isEqualTo(start));
    }
}
