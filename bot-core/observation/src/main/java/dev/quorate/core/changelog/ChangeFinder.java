package dev.quorate.core.changelog;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.keys.KubernetesKeys;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.KubernetesObject;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.CrdKeys;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// Groups changes into the entries that `revert keys` can undo, in one pass and in bounded memory. A key with a lease
/// is no part of any, and neither is a write that leaves the value as it was.
///
/// The changes of one revision belong together. They continue the previous group of their topic if they follow closely
/// and [ChangeGroup#isContinuedBy] agrees. A topic is a Kubernetes namespace or CRD that terminates, and otherwise a
/// short prefix and a kind of change. etcd does not say who wrote, so a doubt ends a group. A Kubernetes object's
/// deletion begins with the write that made it terminating.
final class ChangeFinder {

    /// Deletions are seldom routine, so a slower loop still counts as one.
    private static final Duration DELETION_PAUSE = Duration.ofSeconds(10);

    private static final Duration WRITE_PAUSE = Duration.ofSeconds(2);

    /// Clients that write all the time must not become one entry.
    private static final Duration MAX_WRITE_TIME = Duration.ofMinutes(1);

    private static final int MAX_KEYS = 200_000;
    private static final int MAX_OPEN = 200;

    record Topic(String prefix, Set<ChangeKind> kinds, boolean isBusy, ChangeGroup.Writer writer) {}

    private final ChangeQuery query;
    private final KeyPattern wanted;
    private final Instant from;
    private final ChangeRanking ranking;
    private final SequencedMap<Long, KeyState> states = new LinkedHashMap<>();
    private final SequencedMap<Topic, ChangeGroup> open = new LinkedHashMap<>();

    /// The groups of the revision that is being read. Only the objects of terminating containers are kept apart.
    private final Map<String, ChangeGroup> ofRevision = new LinkedHashMap<>();

    private String prefixOfRevision = "";
    private boolean hasObjects;
    private boolean hasWantedKey;

    /// Groups that ended before `from` are left out.
    ChangeFinder(ChangeQuery query, Instant from) {
        this.query = query;
        wanted = query.keys();
        this.from = from;
        ranking = new ChangeRanking(query.kinds());
    }

    /// Whether the state of this key matters, because it is wanted, or is a container or lies in a wanted one.
    boolean follows(String key) {
        return wanted.matches(key) || listContainers(key).anyMatch(one -> one.equals(key) || wanted.matches(one));
    }

    private static Stream<String> listContainers(String key) {
        return Stream.concat(KubernetesKeys.findAnyNamespaceKey(key).stream(), CrdKeys.findDefinitionKey(key).stream());
    }

    /// Whether it has seen this key, or a plain word names it.
    boolean knows(String key) {
        return findState(key).isPresent() || (!wanted.isPrefix() && wanted.matches(key));
    }

    boolean knowsAnyKey() {
        return !states.isEmpty() || !wanted.isPrefix();
    }

    boolean hasWantedKey() {
        return hasWantedKey;
    }

    /// Ends all groups, because the next changes do not follow the earlier ones.
    void endGroups() {
        open.forEach(this::end);
        open.clear();
    }

    /// Before the keys of a later state are given to [#seed].
    void forgetValues() {
        states.values().forEach(KeyState::setAbsent);
    }

    /// Once the table is full, it takes no further key, because that would push out one whose changes were seen.
    void seed(KeyValueFields stored, Instant at) {
        if ((states.size() < MAX_KEYS || states.containsKey(LeasedKeys.hash(stored.key()))) && follows(stored.name())) {
            var state = takeState(stored);
            state.set(stored, stored.modRevision());
            state.since = Optional.of(new KeyState.Since(at, false));
            if (new KubernetesValue(stored.value()).isTerminating()) {
                state.termination = Optional.of(new KeyState.Termination(stored.modRevision() - 1, from, false));
            }
        }
    }

    private KeyState takeState(KeyValueFields stored) {
        hasWantedKey |= wanted.matches(stored.name());
        var hash = LeasedKeys.hash(stored.key());
        var state = Objects.requireNonNullElseGet(states.remove(hash), KeyState::new);
        states.put(hash, state);
        if (states.size() > MAX_KEYS) {
            states.pollFirstEntry();
        }
        return state;
    }

    /// One change. `prefix` is its key's short prefix.
    ///
    /// - `hadLease`: the key has had a lease at some time, which counts if nothing else is known of it
    /// - `isListed`: false for a change after the time asked for, which only tells what an undo would still do
    record Input(
            KeyChange change, KeyValueFields fields, String prefix, Instant at, boolean hadLease, boolean isListed) {}

    /// Returns whether the change deletes a followed key that had no lease.
    boolean add(Input input) {
        var isDeleted = false;
        var key = input.fields().name();
        // The entry of a container has all its objects, also if only some are wanted.
        if (follows(key)
                || states.containsKey(LeasedKeys.hash(input.fields().key()))
                || findTerminatingContainer(key).isPresent()) {
            var state = takeState(input.fields());
            if (input.change().isDeletion()) {
                isDeleted = noteDeletion(input, state);
            } else {
                noteWrite(input, state);
            }
        }
        if (input.change().endsRevision()) {
            ofRevision.forEach(this::join);
            ofRevision.clear();
        }
        return isDeleted;
    }

    private void noteWrite(Input input, KeyState state) {
        var fields = input.fields();
        var revision = input.change().revision();
        var value = new KubernetesValue(fields.value());
        if (value.isTerminating()) {
            state.createdAt = fields.createRevision();
            state.termination =
                    state.termination.or(() -> Optional.of(new KeyState.Termination(revision - 1, input.at(), true)));
            return;
        }
        var isCreated = fields.createRevision() == revision;
        var before = isCreated ? KeyState.ABSENT : findOverwrittenValue(state);
        var previous = state.changedAt;
        var wasPlain = !state.isLeased && state.termination.isEmpty();
        var isSame = before == KeyState.hash(fields);
        var age = state.findAge(input.at());
        var plan = findPlan(revision);
        var writer = new ChangeGroup.Writer(plan, isCreated && state.hasListedDeletion && plan.isEmpty());
        state.hasListedDeletion = false;
        state.set(fields, isSame ? previous : revision);
        if (!isSame) {
            state.since = Optional.of(new KeyState.Since(input.at(), true));
        }
        if (isCreated && value.isObject() && plan.isEmpty() && !new KubernetesObject(fields).isReplaceable()) {
            state.recreatedAt = revision;
        }
        // A lease on a plain key is listed, because the key vanishes with it.
        if (isSame || !wasPlain || (state.isLeased && (isCreated || before == KeyState.UNKNOWN))) {
            return;
        }

        if (!isCreated) {
            state.noteOverwrite(input.at());
        }
        var kind = isCreated ? ChangeKind.CREATED : ChangeKind.OVERWRITTEN;
        var obstacle = ChangeEntry.findObstacle(kind, fields);
        var change =
                new ChangeGroup.Change(state, kind, before, state.value, previous, revision, obstacle, age, writer);
        collect(input, change, Optional.empty(), new KeyState.Termination(revision - 1, input.at(), true));
    }

    /// A key that is overwritten has existed, so its value is unknown if no earlier write was seen.
    private static long findOverwrittenValue(KeyState state) {
        return state.value == KeyState.ABSENT ? KeyState.UNKNOWN : state.value;
    }

    private Optional<String> findPlan(long revision) {
        return Optional.ofNullable(query.plansByRevision().get(revision));
    }

    private boolean noteDeletion(Input input, KeyState state) {
        var key = input.fields().name();
        var revision = input.change().revision();
        var container = findTerminatingContainer(key);
        var start = container
                .flatMap(this::findTermination)
                .or(() -> state.termination)
                .orElse(new KeyState.Termination(revision - 1, input.at(), true));

        // Kubernetes gives every Event a lease, so no write of it has to be known.
        var isKnown = state.value != KeyState.UNKNOWN && state.value != KeyState.ABSENT;
        var hadLease = isKnown ? state.isLeased : input.hadLease() || key.startsWith("/registry/events/");
        var obstacle = start.isKnown() ? Optional.<ChangeEntry.Undo>empty() : Optional.of(ChangeEntry.Undo.TOO_OLD);
        var change = new ChangeGroup.Change(
                state,
                ChangeKind.DELETED,
                isKnown ? state.value : KeyState.UNKNOWN,
                KeyState.ABSENT,
                state.changedAt,
                revision,
                obstacle,
                state.findAge(start.at()),
                new ChangeGroup.Writer(findPlan(revision), false));
        state.setAbsent();
        state.changedAt = revision;
        state.deletedAt = revision;

        if (!hadLease && state.createdAt <= start.before()) {
            collect(input, change, container, start);
        }
        return !hadLease;
    }

    private Optional<String> findTerminatingContainer(String key) {
        return listContainers(key)
                .filter(one -> findTermination(one).isPresent())
                .findFirst();
    }

    private Optional<KeyState.Termination> findTermination(String key) {
        return findState(key).flatMap(state -> state.termination);
    }

    private Optional<KeyState> findState(String key) {
        return Optional.ofNullable(states.get(LeasedKeys.hash(StandardCharsets.ISO_8859_1.encode(key))));
    }

    /// `container` is the terminating namespace or CRD that takes the key with it.
    private void collect(
            Input input, ChangeGroup.Change change, Optional<String> container, KeyState.Termination start) {
        var key = input.fields().name();
        change.key().group.ifPresent(ChangeGroup::close);
        change.key().group = Optional.empty();
        var isWanted = wanted.matches(key)
                || (wanted.isPrefix() ? container.stream() : listContainers(key)).anyMatch(wanted::matches);
        if (!input.isListed() || (!isWanted && container.isEmpty())) {
            return;
        }

        change.key().hasListedDeletion = change.kind() == ChangeKind.DELETED
                && query.kinds().contains(ChangeKind.DELETED)
                && !input.at().isBefore(from);
        if (container.isEmpty() && !ofRevision.containsKey("")) {
            var namespace = KubernetesKeys.findAnyNamespaceKey(key);
            prefixOfRevision = input.prefix() + namespace.orElse("");
            hasObjects = namespace.isPresent();
        }
        ofRevision
                .computeIfAbsent(
                        container.orElse(""),
                        _ -> container
                                .flatMap(name ->
                                        findState(name).map(state -> ChangeGroup.ofContainer(name, state, start)))
                                .orElseGet(
                                        () -> new ChangeGroup(ChangeGroup.toPattern(key), start.before(), start.at())))
                .add(key, change, input.at(), isWanted);
    }

    private void join(String container, ChangeGroup next) {
        var topic = new Topic(
                container.isEmpty() ? prefixOfRevision : container, next.kinds(), isBusy(next), next.writer());
        var earlier = open.remove(topic);
        var isContinued = earlier != null && isContinued(topic, earlier, next);
        var group = isContinued ? Objects.requireNonNull(earlier) : next;

        if (next.isWanted()) {
            keepOthersApart(topic, next);
            ranking.noteInBurst(topic, next, WRITE_PAUSE, MAX_WRITE_TIME);
        }
        if (isContinued) {
            group.addAll(next);
        } else if (earlier != null) {
            end(topic, earlier);
        }
        group.claimKeysOf(next);
        open.put(topic, group);
        if (open.size() > MAX_OPEN) {
            var oldest = open.pollFirstEntry();
            end(oldest.getKey(), oldest.getValue());
        }
    }

    /// Somebody who names one key wants its last changes, however many it has.
    private boolean isBusy(ChangeGroup group) {
        return group.isBusy()
                && (wanted.isPrefix() || KeySelection.ofUsualContainer(wanted).isPresent());
    }

    private boolean isContinued(Topic topic, ChangeGroup earlier, ChangeGroup next) {
        var isBrief = next.at().isBefore(earlier.at().plus(MAX_WRITE_TIME));
        return topic.kinds().equals(Set.of(ChangeKind.DELETED))
                ? earlier.isContinuedBy(next, DELETION_PAUSE, hasObjects && isBrief)
                : isBrief && earlier.isContinuedBy(next, WRITE_PAUSE, false);
    }

    private void keepOthersApart(Topic topic, ChangeGroup next) {
        for (var other : open.reversed().entrySet()) {
            if (other.getValue().end().isBefore(next.end().minus(MAX_WRITE_TIME))) {
                return;
            }
            // Between two states, a key that was deleted and created again looks overwritten.
            var isRecreated = topic.kinds().contains(ChangeKind.CREATED)
                    && other.getKey().kinds().contains(ChangeKind.OVERWRITTEN)
                    && next.hasKeyChangedAmid(other.getValue());
            if (isRecreated || !Collections.disjoint(other.getKey().kinds(), topic.kinds())) {
                other.getValue().keepApartFrom(next);
            }
        }
    }

    private void end(Topic topic, ChangeGroup group) {
        group.releaseKeys();
        if (group.isWanted() && !topic.writer().isRewrite() && !group.end().isBefore(from)) {
            ranking.add(group, topic.isBusy());
        }
    }

    /// Ends the search.
    ChangeSummary.Entries finish() {
        endGroups();
        return ranking.finish(this::isBusy, from);
    }
}
