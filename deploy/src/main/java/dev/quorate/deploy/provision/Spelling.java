package dev.quorate.deploy.provision;

/// Tells a slip of the finger from another word.
final class Spelling {
    private Spelling() {}

    /// Whether one letter is missing, extra or wrong, or two neighbors are swapped.
    static boolean isSlip(String one, String other) {
        var shorter = Math.min(one.length(), other.length());
        var head = 0;
        while (head < shorter && one.charAt(head) == other.charAt(head)) {
            head++;
        }
        var tail = 0;
        while (head + tail < shorter
                && one.charAt(one.length() - 1 - tail) == other.charAt(other.length() - 1 - tail)) {
            tail++;
        }
        var left = one.substring(head, one.length() - tail);
        var right = other.substring(head, other.length() - tail);
        return (left.length() <= 1 && right.length() <= 1)
                || (left.length() == 2 && right.contentEquals(new StringBuilder(left).reverse()));
    }
}
