package dev.quorate.store.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.JournalContract.EventSamples;
import dev.quorate.core.approval.PlanProof;
import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.json.CoreTypeIntrospector;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.text.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests the stored format, as a reader with sqlite3 and jq sees it.
final class EventCodecTest {
    private static final Instant AT = Instant.parse("2026-11-22T02:11:40.5Z");

    private final EventCodec codec = new EventCodec();

    @Test
    void a_vote_is_written_with_both_kinds_and_the_whole_digest() {
        var vote = new Vote.Yes(
                "grace",
                "console:grace",
                new Digest("7f3a91c2".repeat(8)),
                AT,
                Optional.empty(),
                Optional.of(new ClusterName("prod-eu")));
        assertThat(written(new RunEvent.Voted(vote, Optional.empty()))).isEqualTo("""
            {"kind":"voted","vote":{"kind":"yes","person":"grace","account":"console:grace",\
            "digest":"7f3a91c27f3a91c27f3a91c27f3a91c27f3a91c27f3a91c27f3a91c27f3a91c2",\
            "at":"2026-11-22T02:11:40.500Z","reason":null,"named":"prod-eu"},"planProof":null}\
            """);
    }

    @Test
    void an_approval_keeps_the_proof_that_its_plan_was_shown() {
        var vote = new Vote.Yes(
                "bob", "slack:U1", new Digest("7f3a91c2".repeat(8)), AT, Optional.empty(), Optional.empty());
        var event =
                new RunEvent.Voted(vote, Optional.of(new PlanProof("slack", PlanProof.Basis.CLICKED, List.of("1.2"))));
        assertThat(written(event))
                .endsWith("\"planProof\":{\"chat\":\"slack\",\"basis\":\"clicked\",\"messages\":[\"1.2\"]}}");
        assertThat(codec.read(new RunId("r"), 1, written(event))).isEqualTo(event);
    }

    @Test
    void a_proof_is_written_with_its_components_and_nothing_that_follows_from_them() {
        var seen = new Fingerprint(new TreeMap<>(Map.of("leader", "1609b5a3a078c227", "cluster", "\u00e4")));
        var evidence = new Evidence(AT, "10.0.1.1:2379", Duration.ofMillis(12));
        var event = new RunEvent.Verified(
                Mark.back(2), "it is gone", evidence, seen, new Quorum(3, 2), false, Optional.empty());
        assertThat(written(event)).isEqualTo("""
            {"kind":"verified","mark":{"step":2,"way":"back"},"proof":"it is gone",\
            "evidence":{"at":"2026-11-22T02:11:40.500Z","source":"10.0.1.1:2379","took":"PT0.012S"},\
            "seen":{"facts":{"cluster":"\\u00E4","leader":"1609b5a3a078c227"}},\
            "quorum":{"voters":3,"healthy":2},"already":false,"checks":null}\
            """);
    }

    @Test
    void a_state_is_written_as_cards_say_it() {
        assertThat(written(new RunEvent.Closed(RunState.NEEDS_PERSON, ""))).isEqualTo("""
            {"kind":"closed","state":"needs-person","summary":""}\
            """);
    }

    @Test
    void kinds_are_the_names_of_the_records_and_nested_families_are_flat() {
        assertThat(CoreTypeIntrospector.listRecordTypes(Action.class).map(CoreTypeIntrospector::kebabCaseName))
                .contains("look", "remove-member", "write-drop-in", "unmask-and-reload")
                .doesNotContain("on-host", "on-cluster")
                .doesNotHaveDuplicates();
    }

    @Test
    void the_digest_of_a_plan_is_the_hash_of_its_stored_text() {
        var proposed = new EventSamples(7).proposed();
        var body = written(proposed);
        var plan = body.substring(body.indexOf("{\"title\""), body.lastIndexOf(",\"digest\""));

        assertThat(proposed.request().digest().hex()).isEqualTo(Sha256.of(plan));
        assertThatThrownBy(() -> codec.read(new RunId("r"), 1, body.replace("{\"title\":", "{\"title\": ")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("cannot be trusted: its plan has the digest");
    }

    @Test
    void a_plan_is_not_written_under_the_digest_of_another() {
        var samples = new EventSamples(7);
        var one = samples.proposed();
        var asked = one.request();
        var other = StoredJson.digestOfNew(samples.proposed().request().plan());
        var request = new Request(asked.plan(), other, asked.rule(), asked.posted(), asked.expires(), asked.origin());

        assertThatThrownBy(() -> written(new RunEvent.Proposed(request, one.place(), List.of())))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(
                        "its plan has the digest " + asked.digest().hex());
    }

    private String written(RunEvent event) {
        return codec.write(new RunId("r"), 1, event);
    }
}
