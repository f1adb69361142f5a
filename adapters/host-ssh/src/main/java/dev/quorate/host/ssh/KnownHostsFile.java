package dev.quorate.host.ssh;

import dev.quorate.host.ssh.KnownHostsLine.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A known-hosts file. `malformed` has the numbers of the lines that are neither an entry nor a comment.
/// `brokenRevocation` is the first line that is meant to revoke a key, and does not.
record KnownHostsFile(
        Path path, List<KnownHostsLine> lines, List<Integer> malformed, Optional<Integer> brokenRevocation) {
    private static final Pattern COMMENT = Pattern.compile("\\s*+(#.*)?", Pattern.DOTALL);

    /// Also finds the marker in capitals, behind a byte order mark, and as the second word.
    private static final Pattern REVOCATION = Pattern.compile("(?i)\\s*+([^\\s#]++\\s++)?[^\\s#]*@revoked");

    private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    /// Reads bytes as OpenSSH does, so a comment may have any encoding, and a byte order mark spoils the first word.
    static KnownHostsFile read(Path path) throws IOException {
        var texts = Files.readString(path, StandardCharsets.ISO_8859_1).split("\n", -1);
        var lines = new ArrayList<KnownHostsLine>();
        var malformed = new ArrayList<Integer>();
        var brokenRevocations = new ArrayList<Integer>();
        for (var number = 1; number <= texts.length; number++) {
            var text = texts[number - 1];
            var line = KnownHostsLine.parse(number, text);
            line.ifPresent(lines::add);
            if (text.startsWith(BYTE_ORDER_MARK)
                    || (line.isEmpty() && !COMMENT.matcher(text).matches())) {
                malformed.add(number);
            }
            var revokes = line.isPresent() && line.get().kind() == Kind.REVOKED;
            if (!revokes && REVOCATION.matcher(text).lookingAt()) {
                brokenRevocations.add(number);
            }
        }
        return new KnownHostsFile(
                path, lines, malformed, brokenRevocations.stream().findFirst());
    }

    /// Returns the lines for this lowercase name, without those whose key OpenSSH ignores.
    List<KnownHostsLine> find(Kind kind, String name) {
        return lines.stream()
                .filter(line -> line.kind() == kind && line.appliesTo(name))
                .filter(line -> line.key().isUsable() || line.key().isPostQuantum())
                .toList();
    }

    String describeLine(int number) {
        return "line " + number + " of " + path;
    }
}
