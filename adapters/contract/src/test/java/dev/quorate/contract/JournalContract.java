package dev.quorate.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.approval.Request;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Target;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What a Journal promises: events come back as written and in order, and of two competing appends only one succeeds.
public abstract class JournalContract {
    private static final Instant START = Instant.parse("2026-11-22T02:11:40.000000001Z");
    private static final RunId FIRST = new RunId("20261122-021140-7f3a91c2");
    private static final RunId SECOND = new RunId("20261122-021500-00c0ffee");
    private static final int PROPOSALS = 50;

    private final EventSamples samples = new EventSamples(20261122);

    /// A journal that nobody has written to.
    protected abstract AuditRecord journal();

    /// The same record after its journal was closed and opened again.
    protected abstract AuditRecord reopened(AuditRecord auditRecord);

    @Test
    void every_event_comes_back_as_it_was_written_also_after_reopening() {
        var auditRecord = journal();
        var written = new ArrayList<RunEntry>();
        written.add(append(auditRecord, FIRST, 0, samples.proposed()));
        for (var event : samples.followers()) {
            written.add(append(auditRecord, FIRST, written.size(), event));
        }
        assertThat(auditRecord.entries(FIRST)).isEqualTo(written);
        assertThat(reopened(auditRecord).entries(FIRST)).isEqualTo(written);
    }

    @Test
    void a_plan_read_back_has_the_digest_that_people_voted_on() {
        var auditRecord = journal();
        for (int number = 0; number < PROPOSALS; number++) {
            var run = new RunId("run-" + number);
            var written = samples.proposed();
            append(auditRecord, run, 0, written);
            var read = auditRecord.entries(run).getFirst().event();
            assertThat(read).isEqualTo(written);
            assertThat(((RunEvent.Proposed) read).request().digest())
                    .isEqualTo(written.request().digest());
        }
    }

    @Test
    void the_samples_hold_every_record_that_an_event_can_be_made_of() {
        var proposals =
                Stream.generate(samples::proposed).limit(12L * PROPOSALS).toList();
        assertThat(EventSamples.recordsIn(List.of(proposals, samples.followers())))
                .containsExactlyInAnyOrderElementsOf(EventSamples.recordsBelow(RunEvent.class));
    }

    @Test
    void an_append_tells_where_the_event_is() {
        var auditRecord = journal();
        var proposed = samples.proposed();
        assertThat(auditRecord.append(FIRST, 0, START, proposed)).isEqualTo(new RunEntry(FIRST, 1, START, proposed));
        var stop = new RunEvent.StopAsked("grace", "");
        assertThat(auditRecord.append(FIRST, 1, START, stop)).isEqualTo(new RunEntry(FIRST, 2, START, stop));
    }

    @Test
    void an_append_after_an_outdated_sequence_is_refused_and_names_both() {
        var auditRecord = begun(FIRST);
        append(auditRecord, FIRST, 1, new RunEvent.Stopped("step 2 is proven"));
        append(auditRecord, FIRST, 2, new RunEvent.Resumed("grace", ""));
        assertThatThrownBy(() -> append(auditRecord, FIRST, 1, new RunEvent.Resumed("heidi", "")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(FIRST.value())
                .hasMessageContaining("event 2")
                .hasMessageMatching(".*\\b3\\b.*");
        assertThat(auditRecord.entries(FIRST)).hasSize(3);
    }

    @Test
    void an_append_that_would_leave_a_gap_is_refused() {
        var auditRecord = begun(FIRST);
        assertThatThrownBy(() -> append(auditRecord, FIRST, 2, new RunEvent.Resumed("grace", "")))
                .isInstanceOf(StoreException.class);
        assertThat(auditRecord.entries(FIRST)).hasSize(1);
    }

    @Test
    void a_run_is_proposed_once() {
        var auditRecord = begun(FIRST);
        assertThatThrownBy(() -> append(auditRecord, FIRST, 0, samples.proposed()))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(FIRST.value());
        assertThat(auditRecord.runs()).containsExactly(FIRST);
    }

    @Test
    void of_many_who_append_after_the_same_event_one_succeeds() throws Exception {
        var auditRecord = begun(FIRST);
        var walkers = new ArrayList<Thread>();
        var refused = ConcurrentHashMap.<Integer>newKeySet();
        for (int number = 0; number < 16; number++) {
            int writer = number;
            walkers.add(Thread.startVirtualThread(() -> {
                try {
                    append(auditRecord, FIRST, 1, new RunEvent.StopAsked("walker " + writer, ""));
                } catch (StoreException _) {
                    refused.add(writer);
                }
            }));
        }
        for (var writer : walkers) {
            writer.join();
        }
        assertThat(refused).hasSize(15);
        assertThat(auditRecord.entries(FIRST)).hasSize(2);
    }

    @Test
    void a_run_is_open_until_it_is_closed_and_the_oldest_comes_first() {
        var auditRecord = begun(FIRST);
        append(auditRecord, SECOND, 0, samples.proposed());
        assertThat(auditRecord.openRuns()).containsExactly(FIRST, SECOND);
        append(auditRecord, FIRST, 1, new RunEvent.Closed(RunState.DONE, "replaced 10.0.1.2"));
        assertThat(auditRecord.openRuns()).containsExactly(SECOND);
        assertThat(reopened(auditRecord).openRuns()).containsExactly(SECOND);
    }

    @Test
    void all_runs_are_listed_and_the_newest_comes_first() {
        var auditRecord = begun(FIRST);
        append(auditRecord, FIRST, 1, new RunEvent.Closed(RunState.DENIED, "denied by grace"));
        append(auditRecord, SECOND, 0, samples.proposed());
        assertThat(auditRecord.runs()).containsExactly(SECOND, FIRST);
        assertThat(reopened(auditRecord).runs()).containsExactly(SECOND, FIRST);
    }

    @Test
    void the_runs_of_one_cluster_are_listed_without_those_of_others() {
        var auditRecord = journal();
        var clusters = new ArrayList<ClusterName>();
        for (int number = 0; number < PROPOSALS; number++) {
            var proposed = samples.proposed();
            append(auditRecord, new RunId("run-" + number), 0, proposed);
            clusters.add(proposed.request().plan().ask().cluster());
        }
        for (var cluster : clusters) {
            assertThat(auditRecord.runs(cluster))
                    .containsExactlyElementsOf(auditRecord.runs().stream()
                            .filter(run -> clusters.get(
                                            Integer.parseInt(run.value().substring("run-".length())))
                                    .equals(cluster))
                            .toList());
        }
        assertThat(auditRecord.runs(new ClusterName("another"))).isEmpty();
    }

    @Test
    void runs_do_not_see_each_other_s_events() {
        var auditRecord = begun(FIRST);
        var other = samples.proposed();
        append(auditRecord, SECOND, 0, other);
        assertThat(auditRecord.entries(SECOND)).extracting(RunEntry::event).containsExactly(other);
        assertThat(auditRecord.entries(FIRST)).hasSize(1);
    }

    @Test
    void an_unknown_run_has_no_events_and_a_new_journal_no_runs() {
        var auditRecord = journal();
        assertThat(auditRecord.entries(FIRST)).isEmpty();
        assertThat(auditRecord.runs()).isEmpty();
        assertThat(auditRecord.openRuns()).isEmpty();
    }

    private AuditRecord begun(RunId run) {
        var auditRecord = journal();
        append(auditRecord, run, 0, samples.proposed());
        return auditRecord;
    }

    private static RunEntry append(AuditRecord auditRecord, RunId run, long after, RunEvent event) {
        return auditRecord.append(run, after, START.plusNanos(after), event);
    }

    /// Generates random events from their record declarations, so that a new event, action or check is tested without
    /// being listed. The values are difficult on purpose: full 64 bits, nanoseconds, tricky texts.
    public static final class EventSamples {
        private static final String[] TEXTS = {
            "plain and long enough",
            "two lines\nand\r\nmore \t than that",
            "\"quoted\", 'single', \\back\\slash\\n, {\"a\": [1]}",
            "umlauts \u00e4\u00f6\u00fc, \u4e2d\u6587, \ud83d\ude80 and a nul \u0000 inside",
            "line separator \u2028 and byte order mark \ufeff",
            "'; drop table run_event; --"
        };

        /// A text that was cut in the middle of a surrogate pair. Used in values, never in keys.
        private static final String CUT = "half a pair \ud83d";

        private static final int MOST_NESTED = 3;

        private final SplittableRandom random;

        /// The records that are being made. A cure holds cures, so its lists must end somewhere.
        private final Deque<Class<?>> unfinished = new ArrayDeque<>();

        /// The kinds of a sealed type take turns. Chance would leave one out whenever a new kind shifts the draws.
        private final Map<Class<?>, Integer> turns = new HashMap<>();

        /// Generators for values without components, and for records that do not accept arbitrary components.
        private final Map<Class<?>, Supplier<Object>> leaves;

        public EventSamples(long seed) {
            random = new SplittableRandom(seed);
            leaves = Map.ofEntries(
                    Map.entry(String.class, () -> random.nextInt(8) == 0 ? CUT : oneOf(TEXTS)),
                    Map.entry(int.class, random::nextInt),
                    Map.entry(long.class, random::nextLong),
                    Map.entry(Long.class, random::nextLong),
                    Map.entry(boolean.class, random::nextBoolean),
                    Map.entry(Instant.class, this::time),
                    Map.entry(Duration.class, () -> Duration.ofNanos(random.nextLong())),
                    Map.entry(Address.class, () -> new Address(word())),
                    Map.entry(ClusterName.class, () -> new ClusterName(word())),
                    Map.entry(Target.class, () -> new Target(word())),
                    Map.entry(RunId.class, () -> FIRST),
                    Map.entry(Request.class, this::request),
                    Map.entry(Url.class, () -> new Url(oneOf("http", "https"), word(), 1 + random.nextInt(65535))),
                    Map.entry(Quorum.class, this::quorum),
                    Map.entry(
                            Rule.class,
                            () -> new Rule(
                                    1 + random.nextInt(3),
                                    Set.of("etcd-oncall", "sre"),
                                    Duration.ofMinutes(15),
                                    random.nextBoolean(),
                                    random.nextBoolean(),
                                    random.nextBoolean(),
                                    random.nextBoolean())));
        }

        public RunEvent.Proposed proposed() {
            return (RunEvent.Proposed) value(RunEvent.Proposed.class);
        }

        /// Returns the events that can follow a proposal, each often enough for its parts to take every shape.
        public List<RunEvent> followers() {
            return Stream.generate(() -> Arrays.stream(RunEvent.class.getPermittedSubclasses()))
                    .limit(20)
                    .flatMap(events -> events)
                    .filter(event -> event != RunEvent.Proposed.class)
                    .map(event -> (RunEvent) value(event))
                    .toList();
        }

        /// Notices of every kind, some of each.
        public List<Notice> notices() {
            return Stream.generate(() -> Arrays.stream(Notice.class.getPermittedSubclasses()))
                    .limit(10)
                    .flatMap(kinds -> kinds)
                    .map(kind -> (Notice) value(kind))
                    .toList();
        }

        /// Returns the record types that a value of this type can contain, according to its declaration.
        static Set<Class<?>> recordsBelow(Type type) {
            var found = new HashSet<Class<?>>();
            addBelow(type, found);
            return found;
        }

        private static void addBelow(Type type, Set<Class<?>> found) {
            if (type instanceof ParameterizedType generic) {
                Arrays.stream(generic.getActualTypeArguments()).forEach(part -> addBelow(part, found));
            } else if (type instanceof Class<?> shape && shape.isSealed()) {
                Arrays.stream(shape.getPermittedSubclasses()).forEach(part -> addBelow(part, found));
            } else if (type instanceof Class<?> shape && shape.isRecord() && found.add(shape)) {
                Arrays.stream(shape.getRecordComponents()).forEach(part -> addBelow(part.getGenericType(), found));
            }
        }

        /// Returns the record types that this value actually contains.
        static Set<Class<?>> recordsIn(Object value) {
            var found = new HashSet<Class<?>>();
            addIn(value, found);
            return found;
        }

        private static void addIn(Object value, Set<Class<?>> found) {
            switch (value) {
                case Iterable<?> many -> many.forEach(part -> addIn(part, found));
                case Map<?, ?> map -> map.values().forEach(part -> addIn(part, found));
                case Optional<?> maybe -> maybe.ifPresent(part -> addIn(part, found));
                case Record whole -> {
                    found.add(whole.getClass());
                    for (var part : whole.getClass().getRecordComponents()) {
                        addIn(component(whole, part), found);
                    }
                }
                default -> {}
            }
        }

        private static Object component(Record whole, RecordComponent part) {
            try {
                return part.getAccessor().invoke(whole);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot read " + part, e);
            }
        }

        public Object value(Type type) {
            if (type instanceof ParameterizedType generic) {
                return collection((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
            }
            var shape = (Class<?>) type;
            var leaf = leaves.get(shape);
            if (leaf != null) {
                return leaf.get();
            }
            if (shape.isSealed()) {
                var kinds = shape.getPermittedSubclasses();
                return value(kinds[turns.merge(shape, 1, Integer::sum) % kinds.length]);
            }
            return shape.isEnum() ? oneOf(shape.getEnumConstants()) : made(shape);
        }

        private Object made(Class<?> shape) {
            unfinished.push(shape);
            try {
                var parts = Arrays.stream(shape.getRecordComponents()).toList();
                var types = parts.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
                var values = parts.stream()
                        .map(RecordComponent::getGenericType)
                        .map(this::value)
                        .toArray();
                return shape.getDeclaredConstructor(types).newInstance(values);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the samples need a rule for " + shape, e);
            } finally {
                unfinished.pop();
            }
        }

        private Object collection(Class<?> shape, Type... parts) {
            if (shape == Optional.class) {
                return random.nextBoolean() ? Optional.of(value(parts[0])) : Optional.empty();
            }
            var size = Collections.frequency(unfinished, unfinished.peek()) < MOST_NESTED ? random.nextInt(4) : 0;
            if (shape == List.class || shape == Set.class) {
                var many = Stream.generate(() -> value(parts[0])).limit(size);
                return shape == List.class ? many.toList() : many.collect(Collectors.toSet());
            }
            if (shape == Map.class || shape == SortedMap.class) {
                var map = new TreeMap<String, Object>();
                IntStream.range(0, size).forEach(_ -> map.put(oneOf(TEXTS), value(parts[1])));
                return map;
            }
            throw new AssertionError("the samples need a rule for " + shape);
        }

        private Request request() {
            var made = (Request) made(Request.class);
            var digest = StoredJson.digestOfNew(made.plan());
            return new Request(made.plan(), digest, made.rule(), made.posted(), made.expires(), made.origin());
        }

        private Quorum quorum() {
            var voters = random.nextInt(8);
            return new Quorum(voters, random.nextInt(voters + 1));
        }

        private String word() {
            return oneOf("10.0.1.2", "node-2.prod_eu", "2001:db8::2", "e");
        }

        private Instant time() {
            return Instant.ofEpochSecond(random.nextLong(4_000_000_000L), random.nextInt(1_000_000_000));
        }

        @SafeVarargs
        private <T> T oneOf(T... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
