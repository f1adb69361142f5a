package dev.quorate.store.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import dev.quorate.core.plan.Digest;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.store.json.EventCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/// The file holds random plans with every action and check, and the digests that `toString()` gave them.
final class PlanTextDigestTest {
    private static final Path PLANS = Path.of("src/test/resources/stored/plans-with-text-digests.txt.gz");

    private final EventCodec codec = new EventCodec();

    record StoredPlan(Digest digest, String body) {}

    static List<StoredPlan> readPlans() throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(PLANS))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .map(parts -> new StoredPlan(new Digest(parts[0]), parts[1]))
                    .toList();
        }
    }

    @Test
    void a_plan_without_a_stored_digest_keeps_the_one_that_its_votes_name() throws IOException {
        assertThat(readPlans())
                .hasSizeGreaterThan(100)
                .allSatisfy(plan -> assertThat(readDigest(plan.body())).contains(plan.digest()));
    }

    @Test
    void any_changed_letter_or_digit_of_its_steps_is_found() throws IOException {
        var plan = readPlans().stream()
                .max(Comparator.comparingInt(one -> one.body().length()))
                .orElseThrow();
        // UTF-8 has the same byte for each half of a surrogate pair that stands alone.
        var body = plan.body().replace("pair \\uD83D", "pair ?");
        var steps = StoredJson.MAPPER.readTree(body).at("/request/plan/steps");
        assertThat(steps).hasSizeGreaterThan(1);
        assertThat(readDigest(body)).contains(plan.digest());

        assertThat(IntStream.range(body.indexOf("\"steps\":"), body.indexOf("\"rule\":"))
                        .filter(at -> Character.isLetterOrDigit(body.charAt(at)))
                        .mapToObj(at ->
                                body.substring(0, at) + (body.charAt(at) == '1' ? '2' : '1') + body.substring(at + 1)))
                .hasSizeGreaterThan(1000)
                .noneMatch(changed -> readDigest(changed).equals(Optional.of(plan.digest())));
    }

    private Optional<Digest> readDigest(String body) {
        try {
            return Optional.of(((RunEvent.Proposed) codec.read(new RunId("r"), 1, body))
                    .request()
                    .digest());
        } catch (StoreException _) {
            return Optional.empty();
        }
    }
}
