package dev.quorate.core.command;

import dev.quorate.core.clienterror.ErrorPaste;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.plan.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Free text, reduced to what rules can match: clauses of terms, and the hosts and the cluster that it names.
/// `Pls repalce the node 10.0.1.2, its disk is dead` becomes `replace member @0` and `disk is trouble`.
///
/// - `typed`: the clauses in the words that were typed, without politeness and with `@` for a host
/// - `words`: the first words as typed, by clause, without articles and with `@0` for a host
/// - `hosts`: in the order of their first mention; `@0` is the first
record Sentence(
        List<String> clauses,
        List<String> typed,
        List<List<String>> words,
        List<HostMention> hosts,
        Optional<ClusterName> cluster) {
    /// The start of a typed clause, up to where the verb of an order or a request stands.
    static final String IMPERATIVE_START =
            "^(?:(?:ok|okay|no|nah|nvm|never ?mind|actually|wait|stop|and|then|go|lets|(?:can|could|would|will)"
                    + " (?:you|we)|i said) ){0,4}";

    private static final int MAX_RANKED_CHARACTERS = 500;
    private static final int MAX_HOSTS = 50;
    private static final int MAX_MEMBERS = 9;
    private static final String PUNCTUATION = "[,;!?\\n()\u2026]|\\.(?=\\s|$)|\\s[-\u2013\u2014]+\\s";
    private static final Pattern CLAUSE_END = Pattern.compile(PUNCTUATION + "|\\s(?:because|so|and|but|its|it is)\\s");
    private static final Pattern TYPED_CLAUSE_END =
            Pattern.compile(PUNCTUATION + "|:\\s|\\.\\.|\\s(?:because|so|but)\\s");
    private static final Pattern POLITE_WORDS =
            Pattern.compile("please|pls|plz|kindly|quorate|bot|hey|hi|guys|oh|just|really|ever|now|yet");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}._:-]*[\\p{L}\\p{N}])?");
    private static final Pattern NUMBERED_HOST =
            Pattern.compile("\\b(?:node|member|etcd|host|server|master) (?:number |no |#)?(\\d{1,2})\\b(?![.:]\\d)");
    private static final Pattern VERSION = Pattern.compile("v?\\d\\.\\d+(\\.\\d+)?");

    /// An IP address, a hex id, or a name with a digit in it.
    private static final Pattern HOST_LIKE_WORD = Pattern.compile(
            "\\d+(\\.\\d+){3}|[0-9a-f]*:[0-9a-f]*:[0-9a-f:]+|[0-9a-f]{12,16}|[a-z]{2}[a-z._-]*\\d[\\w.-]*");

    /// Faults that take several words to name.
    private static final Pattern TROUBLE_PHRASES =
            Pattern.compile("\\b(?:read[ -]only|(?:no|out of) (?:space|memory)|too (?:big|large|high)|i"
                    + " deleted|(?:deleted|erased|nuked|overwrote)(?= (?:\\S++ ){0,4}(?:data|everything)))\\b");

    /// A host in the text.
    ///
    /// - `word`: how a command names it
    /// - `known`: the configured hosts that it can mean; none if it only looks like a host
    record HostMention(String word, List<KnownNames.Host> known) {
        boolean isSame(HostMention other) {
            return word.equals(other.word) || (!known.isEmpty() && known.equals(other.known));
        }
    }

    static Sentence of(String text, KnownNames all) {
        var plain = text.toLowerCase(Locale.ROOT)
                .replaceAll("\\bwe['\u2019]re\\b", "we are")
                .replaceAll("(?<=\\d)['\u2019]s\\b", "")
                .replaceAll("(?<=\\p{L})['\u2018\u2019\u02bc`\u00b4](?=\\p{L})", "");
        var named = splitWords(plain)
                .flatMap(word -> all.findCluster(word).stream())
                .distinct()
                .toList();
        var cluster = named.stream().findFirst().filter(_ -> named.size() == 1);
        var known = cluster.map(all::limitTo).orElse(all);
        plain = NUMBERED_HOST
                .matcher(plain)
                .replaceAll(found -> findHostByNumber(found.group(1), known).orElse("$0"));
        var typed = TYPED_CLAUSE_END
                .splitAsStream(plain)
                .map(clause -> normalizeTyped(clause, known))
                .filter(clause -> !clause.isEmpty())
                .toList();
        var hosts = new ArrayList<HostMention>();
        var clauses = toClauses(
                TROUBLE_PHRASES.matcher(plain).replaceAll("trouble"),
                known,
                hosts,
                word -> Synonyms.findTerm(word).orElse(word));
        var ranked = toClauses(
                plain.substring(0, Math.min(plain.length(), MAX_RANKED_CHARACTERS)),
                known,
                hosts,
                word -> Synonyms.isArticle(word) ? Synonyms.FILLER_TERM : word.equals("u") ? "you" : word);
        var words =
                ranked.stream().map(clause -> List.of(clause.split(" ", -1))).toList();
        return new Sentence(clauses, typed, words, hosts, cluster.or(() -> clusterOf(hosts)));
    }

    private static List<String> toClauses(
            String text, KnownNames known, List<HostMention> hosts, UnaryOperator<String> toTerm) {
        var clauses = new ArrayList<String>();
        CLAUSE_END
                .splitAsStream(text)
                .forEachOrdered(clause -> addClause(toTerms(clause, known, hosts, toTerm), clauses));
        return clauses;
    }

    private static String normalizeTyped(String clause, KnownNames known) {
        return splitWords(clause)
                .filter(word -> !POLITE_WORDS.matcher(word).matches())
                .map(word -> known.findCluster(word).isPresent() && !Synonyms.contains(word)
                        ? "cluster"
                        : findMention(word, known).map(_ -> "@").orElse(word.replaceAll("[_-]+", " ")))
                .collect(Collectors.joining(" "));
    }

    /// A host alone belongs to the clause before it: `node1 and node2`, `node2 (10.0.1.2)`.
    private static void addClause(String clause, List<String> clauses) {
        if (!clauses.isEmpty() && clause.matches("@\\d+")) {
            clauses.add(
                    clauses.getLast().endsWith(clause) ? clauses.removeLast() : clauses.removeLast() + " " + clause);
        } else if (!clause.isEmpty()) {
            clauses.add(clause);
        }
    }

    private static Stream<String> splitWords(String text) {
        return WORD.matcher(text).results().map(found -> found.group());
    }

    /// `node 2` means the one member whose name ends with that number.
    private static Optional<String> findHostByNumber(String number, KnownNames known) {
        var names = known.hosts().stream()
                .flatMap(host -> host.names().stream())
                .filter(name -> name.matches("[a-z][a-z_-]*0*" + number))
                .distinct()
                .toList();
        return names.stream().findFirst().filter(_ -> names.size() == 1);
    }

    private static String toTerms(
            String clause, KnownNames known, List<HostMention> hosts, UnaryOperator<String> toTerm) {
        var terms = new ArrayList<String>();
        splitWords(clause).forEachOrdered(word -> {
            if (known.isClusterName(word) && !Synonyms.contains(word)) {
                terms.add(toTerm.apply("cluster"));
            } else {
                findMention(word, known)
                        .filter(_ -> hosts.size() < MAX_HOSTS)
                        .ifPresentOrElse(
                                host -> terms.add("@" + indexOrAdd(host, hosts)),
                                () -> splitCompound(word).map(toTerm).forEach(terms::add));
            }
        });
        terms.removeIf(Synonyms.FILLER_TERM::equals);
        return String.join(" ", terms);
    }

    private static Stream<String> splitCompound(String word) {
        return isVersion(word) ? Stream.of(word) : Stream.of(word.split("[._:-]+", 0));
    }

    static boolean isHost(String term) {
        return term.startsWith("@");
    }

    static boolean isVersion(String word) {
        return VERSION.matcher(word).matches();
    }

    private static int indexOrAdd(HostMention host, List<HostMention> hosts) {
        for (var at = 0; at < hosts.size(); at++) {
            if (hosts.get(at).isSame(host)) {
                return at;
            }
        }
        hosts.add(host);
        return hosts.size() - 1;
    }

    /// Also finds a host behind a label, with a port, with its domain, and in the name of its pod.
    static Optional<HostMention> findMention(String word, KnownNames known) {
        if (Synonyms.contains(word) || !Address.isValid(word)) {
            return Optional.empty();
        }
        var bare = word.replaceFirst("^([^:]+):\\d+$", "$1");
        var last = bare.replaceFirst("^[a-z_]+:([^:]+)(:\\d+)?$", "$1");
        return Stream.of(bare, last, last.replaceFirst("\\..*", ""), last.replaceFirst("^etcd-", ""))
                .filter(name -> !known.findHosts(name).isEmpty())
                .map(name -> new HostMention(name, known.findHosts(name)))
                .findFirst()
                .or(() -> Optional.of(new HostMention(bare, List.of()))
                        .filter(_ -> HOST_LIKE_WORD.matcher(bare).matches()));
    }

    private static Optional<ClusterName> clusterOf(List<HostMention> hosts) {
        var clusters = hosts.stream()
                .flatMap(host -> host.known().stream())
                .map(KnownNames.Host::cluster)
                .distinct()
                .toList();
        return clusters.stream().findFirst().filter(_ -> clusters.size() == 1);
    }

    /// All terms, with blanks between them.
    String text() {
        return String.join(" ", clauses);
    }

    /// Whether one of these regular expressions matches whole terms somewhere in the text.
    boolean hasTerm(String... terms) {
        return wholeWords(String.join("|", terms)).matcher(text()).find();
    }

    /// Whether the pattern is found in a clause as it was typed.
    boolean matchesTyped(Pattern words) {
        return typed.stream().anyMatch(clause -> words.matcher(clause).find());
    }

    /// Compiles a regular expression that matches only whole words.
    static Pattern wholeWords(String words) {
        return Pattern.compile("(?<!\\S)(?:" + words + ")(?!\\S)");
    }

    /// Returns each clause as a sentence of its own.
    Stream<Sentence> splitClauses() {
        return clauses.stream().map(clause -> new Sentence(List.of(clause), typed, words, hosts, cluster));
    }

    /// Returns all names of the mentioned hosts. Returns none if a name is unknown, since it may stand for any host.
    Set<String> hostNames() {
        if (hosts.stream()
                .anyMatch(host -> host.known().isEmpty() && !host.word().matches("[\\d.]+"))) {
            return Set.of();
        }
        return hosts.stream()
                .flatMap(host -> Stream.concat(
                        Stream.of(host.word()), host.known().stream().flatMap(one -> one.names().stream())))
                .collect(Collectors.toSet());
    }

    /// Returns the one configured host that is named; empty if there is none, or if there are several.
    Optional<String> onlyKnownHost() {
        var named = hosts.stream().filter(host -> !host.known().isEmpty()).toList();
        return named.stream().findFirst().filter(_ -> named.size() == 1).map(HostMention::word);
    }

    /// The words that name a host, or look as if they did. Only an observation knows the hosts' own names. A word
    /// like a plan's id is none.
    List<Target> members() {
        return hosts.stream()
                .filter(host -> !host.known().isEmpty() || !host.word().matches("[0-9a-f]{8}|steps?[0-9]+"))
                .limit(MAX_MEMBERS)
                .map(host -> new Target(host.word()))
                .toList();
    }

    /// Returns the question about this topic, with the cluster and the members that are named.
    ParsedCommand.Inquiry inquire(Topic topic) {
        return new ParsedCommand.Inquiry(
                topic, cluster, members(), Optional.empty(), List.of(), Optional.empty(), ParsedCommand.Guess.NONE);
    }

    /// Returns the question about the state of the cluster that a pasted error stands for.
    ParsedCommand inquire(ErrorPaste paste) {
        return new ParsedCommand.Inquiry(
                Topic.STATE,
                cluster,
                members(),
                Optional.empty(),
                List.of(),
                Optional.of(paste),
                ParsedCommand.Guess.NONE);
    }
}
