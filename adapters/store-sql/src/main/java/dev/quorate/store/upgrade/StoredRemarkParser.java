package dev.quorate.store.upgrade;

import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remark.Kind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The meaning of a remark that is stored as text alone. These words are part of the store's format, and must not
/// follow a change of today's sentences.
final class StoredRemarkParser {
    private record Form(Kind kind, Pattern start) {
        /// `words` is a pattern for what follows the label. Its group, if it has one, is the host.
        Form(Kind kind, String label, String words) {
            this(kind, Pattern.compile("(" + label + ")" + words));
        }
    }

    private static final List<Form> FORMS = List.of(
            new Form(Kind.DENIED, "Denied before: ", ""),
            new Form(Kind.CAUSE, "Cause: ", ""),
            new Form(Kind.MILDER, "Milder cure: ", ""),
            new Form(Kind.AFTERWARDS, "Afterwards: ", ""),
            new Form(Kind.READY, "Ready: ", ""),
            new Form(Kind.PROVEN, "Last proven restore: ", ""),
            new Form(Kind.DEPENDENTS, "Dependent units: ", ""),
            new Form(Kind.FINAL_UPGRADE, "WARNING: ", "This plan ends an upgrade\\. "),
            new Form(Kind.UNKNOWN_VERSION, "WARNING: ", "This plan may end an upgrade\\. "),
            new Form(Kind.DELETED_KEYS, "WARNING: ", "This plan destroys deleted keys\\. "),
            new Form(Kind.LOSES_WRITES, "WARNING: ", "Writes that only (\\S+) has will be missing from the cluster\\."),
            new Form(Kind.WARNING, "(?i:WARNING): ", ""),
            new Form(Kind.REVISIONS, "", "The cluster was at revision "),
            new Form(Kind.SAVES_FIRST, "", "I save a snapshot of the present data first\\. "),
            new Form(Kind.STRANDED_WRITES, "", "writes that clients made during an aborted recovery may be only in "),
            new Form(Kind.KEEPS_ALL_WRITES, "", ".*?All writes on (\\S+) are kept"),
            new Form(Kind.MEMBER_DOWN, "", "(\\S+) is down: "));

    private StoredRemarkParser() {}

    static Remark parse(String text) {
        for (var form : FORMS) {
            var found = form.start().matcher(text);
            if (found.lookingAt()) {
                Optional<String> host = found.groupCount() > 1 ? Optional.of(found.group(2)) : Optional.empty();
                return new Remark(form.kind(), found.group(1), text.substring(found.end(1)), host);
            }
        }
        return new Remark(Kind.NOTE, "", text, Optional.empty());
    }
}
