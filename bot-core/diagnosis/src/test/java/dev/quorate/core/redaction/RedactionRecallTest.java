package dev.quorate.core.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.redaction.SecretSamples.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// 100,000 lines that hosts really logged, and among them about one in ten with a made-up secret of some class
/// somewhere in it: bare, in JSON, in JSON within a string, in color, in base64. The figures go to
/// docs/measurements.md.
@Tag("slow")
final class RedactionRecallTest {
    private static final int LINES = 100_000;
    private static final int SEED = 31;
    private static final double BEST = 1.0;
    private static final double GOOD = 0.99;
    private static final double MOST_FALSE = 0.001;

    /// No secret of these kinds may get through.
    private static final Set<Kind> OURS_AND_KEYS = Set.of(Kind.OWN, Kind.PEM, Kind.SSH_KEY);

    private final SecretSamples planted = new SecretSamples(new Random(SEED));
    private final List<String> own = List.of("hunter2", planted.word(12), planted.word(40), "a \"quoted\" pass&phrase");
    private final Redactor redaction = new Redactor();
    private final LineRedactor stream = new LineRedactor(redaction);
    private final EnumMap<Kind, Integer> all = new EnumMap<>(Kind.class);
    private final EnumMap<Kind, Integer> found = new EnumMap<>(Kind.class);
    private final List<String> real = RealLog.everybody();
    private int ordinary;
    private int wrong;

    @Test
    void planted_secrets_of_every_class_are_hidden_and_real_lines_pass() {
        redaction.addSecrets(own);
        var kinds = Kind.values();
        for (var line = 0; line < LINES; ) {
            line += line % 10 == 0
                    ? secret(kinds[all.values().stream().mapToInt(n -> n).sum() % kinds.length])
                    : real(line);
        }
        System.out.println(
                "redaction: found " + found + " of " + all + ", " + wrong + " of " + ordinary + " real lines");
        for (var kind : kinds) {
            assertThat(found.get(kind) / (double) all.get(kind))
                    .as("%s with seed %d", kind, SEED)
                    .isGreaterThanOrEqualTo(OURS_AND_KEYS.contains(kind) ? BEST : GOOD);
        }
        assertThat(wrong / (double) ordinary).isLessThanOrEqualTo(MOST_FALSE);
    }

    /// Plants one secret and returns how many lines it took.
    private int secret(Kind kind) {
        var logged = planted.next(kind, own);
        var shown = String.join(
                "\n", logged.lines().stream().map(stream::redactNext).toList());
        all.merge(kind, 1, Integer::sum);
        found.merge(kind, logged.secret().stream().noneMatch(shown::contains) ? 1 : 0, Integer::sum);
        return logged.lines().size();
    }

    private int real(int at) {
        var line = real.get(at % real.size());
        ordinary++;
        wrong += stream.redactNext(line).equals(line) ? 0 : 1;
        return 1;
    }
}
