package dev.quorate.core.fingerprint;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The fact `member/ID` of a [Fingerprint]. Its text is stored and hashed, so only this class reads and writes it.
public record MemberFact(List<String> peerUrls, boolean learner) {
    private static final Pattern STORED_FORMAT = Pattern.compile("\\[(.*)] (learner|voter)");

    public MemberFact {
        peerUrls = List.copyOf(peerUrls);
    }

    static MemberFact of(Member member) {
        return new MemberFact(member.peerUrls().stream().map(Url::toString).toList(), member.learner());
    }

    /// Returns empty for an absent fact.
    public static Optional<MemberFact> parse(String text) {
        var parts = STORED_FORMAT.matcher(text);
        return parts.matches()
                ? Optional.of(new MemberFact(
                        List.of(parts.group(1).split(", ", -1)), parts.group(2).equals("learner")))
                : Optional.empty();
    }

    public boolean isAt(Url peerUrl) {
        return peerUrls.contains(peerUrl.toString());
    }

    public Optional<String> host() {
        return Url.parse(peerUrls.getFirst()).map(Url::host);
    }

    public MemberFact promoted() {
        return new MemberFact(peerUrls, false);
    }

    public String role() {
        return learner ? "learner" : "voter";
    }

    String text() {
        return peerUrls + " " + role();
    }
}
