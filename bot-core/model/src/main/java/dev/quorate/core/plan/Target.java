package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The word with which a person names a member: an address, a host name, a member's name or its hex id.
/// Its characters are those of an Address, so it is safe wherever it is printed.
public record Target(String word) {
    public Target {
        if (!Address.isValid(word)) {
            throw new IllegalArgumentException("not a word for a member: " + word);
        }
    }

    /// What the word means in a cluster.
    public sealed interface Meaning {}

    public record One(Member member) implements Meaning {}

    public record None(Refusal refusal) implements Meaning {}

    /// Finds the one member that the word matches in any of the four ways. `hostNames` are as the hosts report them.
    public Meaning in(ClusterHealth.Clear health, Map<Address, String> hostNames) {
        var fits = health.members().stream()
                .filter(member -> matchesMember(member, hostNames))
                .toList();
        return switch (fits.size()) {
            case 1 -> new One(fits.getFirst());
            case 0 -> new None(refuseUnknown(health));
            default -> new None(refuseAmbiguous(fits));
        };
    }

    private boolean matchesMember(Member member, Map<Address, String> hostNames) {
        var byHostName = hostNames.entrySet().stream()
                .anyMatch(host -> host.getValue().equalsIgnoreCase(word) && member.isAt(host.getKey()));
        return byHostName
                || member.isAt(new Address(word))
                || member.name().equalsIgnoreCase(word)
                || MemberId.parse(word.startsWith("0x") ? word.substring(2) : word)
                        .filter(member.id()::equals)
                        .isPresent();
    }

    private Refusal refuseUnknown(ClusterHealth.Clear health) {
        return new Refusal(
                RefusalCode.UNKNOWN_MEMBER,
                "I planned nothing for `" + word + "`.",
                "No member has that address, host name, name or hex id"
                        + (looksIncomplete() ? "; it looks like half an address" : "") + ". The members are "
                        + health.members().stream().map(Member::where).collect(Collectors.joining(", ")) + ".",
                "Ask again with one of these addresses, in full. `members` shows their names and ids.");
    }

    private Refusal refuseAmbiguous(List<Member> fits) {
        return new Refusal(
                RefusalCode.AMBIGUOUS,
                "I planned nothing for `" + word + "`.",
                "That word names more than one member: " + describeMembers(fits) + ".",
                "Ask again with the hex id of the one you mean.");
    }

    private boolean looksIncomplete() {
        var dots = word.chars().filter(c -> c == '.').count();
        return word.chars().allMatch(c -> c == '.' || Character.isDigit(c))
                && dots > 0
                && (dots < 3 || word.endsWith("."));
    }

    private static String describeMembers(List<Member> members) {
        return members.stream()
                .map(member -> member.where() + " (" + member.id() + ")")
                .collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return word;
    }
}
