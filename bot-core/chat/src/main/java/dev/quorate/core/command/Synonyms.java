package dev.quorate.core.command;

import dev.quorate.core.settings.TypoSuggestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The words that people use, each with the term that it stands for. An example of a command that has the term fits
/// all of them, so a new synonym is one word here.
final class Synonyms {
    /// The term of words that add nothing: politeness, articles, haste.
    static final String FILLER_TERM = "-";

    private static final int MIN_TYPO_LENGTH = 4;

    /// A term, then its synonyms. A term that is no English word stands for a whole family.
    private static final String TABLE = """
        -: please pls plz plis kindly quorate bot hi hey hello dear sir guys team folks sorry the a an our my your
        -: this that these those some any now just asap quick quickly immediately again also then still already
        -: systemctl sudo you u me us it its there here currently current right very really maybe one new actually
        thanks: thank thx ty cheers
        i: we im ive
        is: are am was were be been being has have had got getting seems looks
        do: does doing
        can: could would will may possible able
        need: needs want wants wanna must gotta lets let try like
        should: shall safe
        not: no dont doesnt didnt isnt arent wasnt cant cannot wont never nothing none without
        what: whats wat wht which
        who: whos whom somebody someone anybody anyone
        how: hows
        why: reason cause
        when:
        on: in at of for from
        to: onto into
        with: by
        all: every everything everyone whole
        last: latest recent recently newest previous past yesterday today ago earlier
        show: list give get see view display print tell send fetch read look
        replace: swap rebuild recreate reinstall reprovision reimage reseed reinitialize reinit
        remove: delete drop kick evict decommission retire
        add: join
        promote:
        move: migrate relocate
        transfer: switch change hand elect
        restart: bounce
        start:
        reboot: shutdown poweroff powercycle kill
        recover: recovery revive resurrect
        restore: restoring
        take: grab make create save run trigger perform
        defrag: defragment defragmentation shrink
        compact: compaction
        disarm:
        renew: rotate
        upgrade: update
        increase: raise extend enlarge resize
        mount: remount
        chown:
        fix: repair heal solve resolve diagnose diagnosis diagnostics investigate debug troubleshoot analyze check
        did: done ran asked touched
        happen: happens happening
        happened:
        etcd: etcd3 cluster
        clusters:
        kubernetes: pods k8s k3s kube kubectl kubeadm kubelet apiserver api patroni dcs controlplane production
        member: node host server machine instance peer vm pod voter learner follower
        members: nodes hosts servers machines instances peers masters voters memberlist
        leader: leadership lead leads leading primary
        master:
        snapshot: snap backup bkp bakup dump
        snapshots: backups
        logs: log tail journal journalctl logfile syslog
        history: audit
        plans: plan
        approved:
        approve: approver approvers approves approval approvals authorize authorise signoff
        quiet: mute muting snooze shush hush suppress
        notification: notifications pings reminders pages
        permissions: permission rights role
        owner: ownership
        url: urls
        version: versions
        size: big large usage quota mb gb
        db: database data storage
        disk: volume filesystem
        space:
        alarm: alarms
        certificate: certificates cert certs tls ssl x509
        commands: command manual docs documentation instructions features
        help: halp hlp sos mayday hilfe ayuda socorro ajuda aide aiuto pomoc \u043f\u043e\u043c\u043e\u0433\u0438\u0442\u0435 \u6551\u547d
        state: status health healthy ok okay fine good alive up working works work running ready stable normal
        state: quorum sitrep situation reachable available responding respond sync
        error: errors err warnings
        trouble: down dead died dies die dying broken broke break kaput gone lost lose losing missing offline
        trouble: fail fails failed failing failure crash crashed crashes crashing crashloop crashloopbackoff panic
        trouble: slow slowness latency lag lagging behind timeout timeouts timing timed hang hangs hanging stuck frozen
        trouble: full nospace exceeded expired corrupt corrupted corruption wiped
        trouble: unhealthy unreachable unavailable unstable degraded notready refused denied readonly flapping
        trouble: restarting restarts oom oomkilled killed stopped split election elections inconsistent mismatch
        trouble: screwed borked unresponsive mistake accident accidentally wrong bad weird strange sick red fire problem problems issue issues outage incident disaster
        trouble: pending fell fallen falling sluggish forever ages
        trouble: hosed toast fried wedged flaky funny odd unhappy worry worried vanished disappeared
        trouble: emergency urgent critical alert alerts firing paged pager wtf omg damn shit fuck fucked ugh
        """;

    private static final Map<String, String> TERM_BY_WORD = TABLE.lines()
            .map(line -> List.of(line.strip().split(":? |:$", 0)))
            .flatMap(words -> words.stream().distinct().map(word -> Map.entry(word, words.getFirst())))
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));

    /// Everyday words that are one letter away from a word of the table, and no typo of it.
    private static final List<String> LOOKALIKES = List.of(
            "remote", "stack", "smart", "mode", "more", "movie", "stop", "step", "late", "lots", "long", "love", "hold",
            "hell", "head", "deal", "fill", "fall", "file", "find", "five", "fair", "hour", "home", "hope", "most",
            "much", "many", "next", "note", "same", "sure", "talk", "time", "them", "they", "week", "well", "word",
            "feel", "felt", "where", "while", "load", "contact", "header", "reader", "stage", "star", "side", "light",
            "story", "crown", "plain", "quite", "till", "helm");

    /// Words that stand for no term, and yet bring no new subject into a sentence.
    private static final Set<String> NEUTRAL_WORDS = Set.of("""
        about after and anything as back before but come during even exactly first go going high if info know left
        else he her him his moment once roughly she their thing things until well yo
        long low many matter minutes more much next night off only or out over rn since so something sure than them
        they three time too two where while yet
        """.split("\\s", 0));

    /// The terms of words that occur in any sentence.
    private static final Set<String> MINOR_TERMS = Set.of(
            FILLER_TERM,
            "thanks",
            "i",
            "is",
            "do",
            "can",
            "need",
            "not",
            "what",
            "who",
            "how",
            "when",
            "on",
            "to",
            "with",
            "all",
            "etcd");

    private Synonyms() {}

    /// Whether a term of a [Sentence] is one that the bot can place: of the table, neutral, a number or a host.
    static boolean isKnownTerm(String term) {
        return contains(term) || NEUTRAL_WORDS.contains(term) || term.matches("@?\\d+");
    }

    /// Whether the word says little about which command is meant.
    static boolean isMinor(String word) {
        return NEUTRAL_WORDS.contains(word)
                || MINOR_TERMS.contains(TERM_BY_WORD.getOrDefault(word, ""))
                || Sentence.isHost(word)
                || word.equals("did")
                || Character.isDigit(word.charAt(0));
    }

    static boolean isArticle(String word) {
        return Set.of("a", "an", "the", "our").contains(word);
    }

    static boolean beginsQuestion(String word) {
        return Set.of("what", "who", "how", "why", "when", "where", "is", "do", "did", "can", "should")
                        .contains(toTerm(word))
                || word.equals("any");
    }

    static String toTerm(String word) {
        return TERM_BY_WORD.getOrDefault(word, word);
    }

    static boolean isTerm(String word, String term) {
        return term.equals(TERM_BY_WORD.get(word));
    }

    /// One member and several have different commands, so they stay different words.
    static String toSingular(String word) {
        var isPlural = word.length() > 3 && word.endsWith("s") && !word.endsWith("ss") && !isMinor(word);
        return isPlural && !isTerm(word, "members") && !isTerm(word, "clusters")
                ? word.replaceFirst("(?<=ch|sh|x)es$|s$", "")
                : word;
    }

    /// Returns the verbs that a word such as `replacing` or `removal` may come from.
    static List<String> listStems(String word) {
        var stem = word.replaceFirst("(?<=...)(?:ed|ing|ment|al)$", "");
        return List.of(stem, stem + "e", stem.replaceFirst("(.)\\1$", "$1"));
    }

    /// Whether the word, in lower case, is in the table as it stands.
    static boolean contains(String word) {
        return TERM_BY_WORD.containsKey(word);
    }

    /// Returns the term for a word in lower case. A typo counts if it can mean only one term. A verb in the past
    /// tense is no typo: `deleted` asks for nothing.
    static Optional<String> findTerm(String word) {
        if (contains(word) || word.length() < MIN_TYPO_LENGTH || LOOKALIKES.contains(word)) {
            return Optional.ofNullable(TERM_BY_WORD.get(word));
        }
        if (word.endsWith("ed")
                && (contains(word.substring(0, word.length() - 1)) || contains(word.substring(0, word.length() - 2)))) {
            return Optional.of("did");
        }
        if (word.startsWith("etcd")) {
            return Optional.of("etcd");
        }
        var near = TERM_BY_WORD.keySet().stream()
                .filter(known -> known.length() >= MIN_TYPO_LENGTH
                        && known.charAt(0) == word.charAt(0)
                        && TypoSuggestions.isTypo(word, known))
                .map(TERM_BY_WORD::get)
                .distinct()
                .toList();
        return near.stream().findFirst().filter(_ -> near.size() == 1);
    }
}
