package dev.quorate.store.upgrade;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The sentence that a [PlanTextDigest] covers for a stored check. Nobody reads it, and it must never change.
final class HashedCheckText {
    /// A JSON pointer to a field of the check, without its first slash.
    private static final Pattern FIELD = Pattern.compile("\\{([\\w/]+)}");

    private static final Map<String, String> SENTENCES = Map.ofEntries(
            entry("anything", "nothing else has changed"),
            entry("still-down", "member {member} is still listed and still down"),
            entry("snapshot-since", "a verified snapshot younger than {since} exists"),
            entry("leads", "member {member} leads"),
            entry("led-by-another", "another member than {member} leads"),
            entry("absent", "member {member} is not in the list"),
            entry("listed", "a voter at {peerUrl} is in the list, as far as any member can say"),
            entry("nobody-at", "nobody in the list has the peer URL {peerUrl}"),
            entry("answers", "the member at {peerUrl} answers as itself"),
            entry("caught-up", "the learner at {peerUrl} is less than {entriesBehind} entries behind the leader"),
            entry(
                    "all-healthy",
                    "all {voters} voters are healthy, none else is listed, revision is at least {revision}"),
            entry("stands-alone", "member {member} is the only one and healthy"),
            entry("healthy-voters", "at least {atLeast} voters are healthy and have a quorum"),
            entry("none-answers", "no endpoint answers"),
            entry("peer-url-is", "member {member} has the peer URL {peerUrl} and no other"),
            entry("down-without-more", "member {member} is still down and holds nothing that the cluster lacks"),
            entry("holds-most", "none of {others} holds more than {host}"),
            entry("not-overruled", "none of {others} would overwrite what {host} holds"),
            entry("log-committed", "the log on {host} is committed to its end"),
            entry("same-data", "{atLeast} voters or more are healthy, and all of these hold the same data"),
            entry("outside-majority", "a majority holds the same data, and member {member} is not part of it"),
            entry("not-corrupt", "no alarm CORRUPT is raised"),
            entry("writes-alone", "member {member} is the only one, healthy, and takes writes"),
            entry("fenced", "{unit} on {host} is masked and not running"),
            entry("unmasked", "{unit} on {host} is not masked"),
            entry("cleared", "{unit} on {host} is not masked and has no drop-in of ours"),
            entry("no-data", "{dataDirectory} on {host} holds no member data"),
            entry("nothing-aside", "nothing in {dataDirectory} on {host} is called *.{suffix}"),
            entry("drop-in-gone", "{path} on {host} is gone"),
            entry("data-entry", "{dataDirectory} on {host} holds {name}"),
            entry("runs", "a process of {unit} runs on {host}"),
            entry(
                    "holds-log",
                    "{dataDirectory} on {host} holds the log of member {log/member} of cluster {log/cluster}"),
            entry("down-with-more", "member {member} is still down and holds data that {others} lack"),
            entry("reproducible", "the log on {host} is committed to its end, and new members will get all its data"),
            entry("may-serve", "member {member} answers, or runs on {host} where I cannot ask it"),
            entry("no-old-alarm", "no alarm is raised, except NOSPACE for a database at its quota of {quota} bytes"),
            entry(
                    "all-back",
                    "all {voters} voters are healthy, none else is listed, and no alarm but NOSPACE is raised"),
            entry("serves-or-denies", "etcd serves or denies access on {hosts}"),
            entry("reached", "revision is at least {revision}"));

    private HashedCheckText() {}

    /// Returns "" for the many checks that never had a sentence.
    static String of(JsonNode check) {
        var kind = check.path("kind").asText();
        return switch (kind) {
            case "joined" ->
                "a " + choose(check, "learner", "learner", "voter") + fill(" at {peerUrl} is in the list", check);
            case "enabled" ->
                fill("{unit} on {host}", check) + choose(check, "enabled", " starts", " does not start") + " at boot";
            case "rival-manifest" ->
                fill("kubelet on {host}" + choose(check, "present", " finds", " does not find") + " {path}", check);
            case "drop-in-on-disk" ->
                fill("{path} on {host} has sha256 ", check) + "%.12s".formatted(fill("{sha256}", check));
            case "computed" -> ofSettings(check);
            case "restarts-from-log" ->
                fill("the next start on {host} rejoins from the log of the member at {peerUrl}, and ", check)
                        + ofSettings(check.path("settings"));
            case "started-with" -> ofSettings(check.path("settings")) + ", and it is started";
            default -> fill(SENTENCES.getOrDefault(kind, ""), check);
        };
    }

    private static String ofSettings(JsonNode settings) {
        return fill("systemd computes the planned settings for {unit} on {host}: ", settings)
                + settings.path("environment").size() + " variables, "
                + settings.path("arguments").size() + fill(" words of ExecStart, drop-ins {loadedDropIns}", settings);
    }

    private static String choose(JsonNode check, String flag, String ifTrue, String ifFalse) {
        return check.path(flag).asBoolean() ? ifTrue : ifFalse;
    }

    private static String fill(String sentence, JsonNode check) {
        return FIELD.matcher(sentence)
                .replaceAll(field -> Matcher.quoteReplacement(RecordText.ofValue(check.at("/" + field.group(1)))));
    }
}
