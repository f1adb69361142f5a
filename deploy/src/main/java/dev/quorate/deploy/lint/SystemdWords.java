package dev.quorate.deploy.lint;

import java.util.ArrayList;
import java.util.List;

/// A value split into words as systemd does it (`extract_first_word` with UNQUOTE and CUNESCAPE). Quotes may begin and
/// end anywhere in a word, and a backslash starts a C escape even inside quotes.
///
/// - `broken`: a quote is not closed or an escape is invalid; `words` holds the words before it
record SystemdWords(List<String> words, boolean broken) {
    SystemdWords {
        words = List.copyOf(words);
    }

    /// Splits as for `Environment=`, where an unknown escape is an error.
    static SystemdWords ofAssignments(String value) {
        return new Splitter(value, false).split();
    }

    /// Splits as for `ExecStart=`, where an unknown escape is kept as it is.
    static SystemdWords ofCommand(String value) {
        return new Splitter(value, true).split();
    }

    private static final class Splitter {
        private static final String ESCAPE_LETTERS = "abfnrtvs\\\"'";
        private static final String ESCAPE_VALUES = "\u0007\b\f\n\r\t\u000b \\\"'";

        private final String value;
        private final boolean relaxed;
        private final List<String> words = new ArrayList<>();
        private final StringBuilder word = new StringBuilder();
        private boolean inWord;
        private boolean broken;
        private char quote;
        private int position;

        Splitter(String value, boolean relaxed) {
            this.value = value;
            this.relaxed = relaxed;
        }

        SystemdWords split() {
            while (position < value.length() && !broken) {
                readCharacter(value.charAt(position++));
            }
            broken |= quote != 0;
            if (!broken) {
                endWord();
            }
            return new SystemdWords(words, broken);
        }

        private void readCharacter(char c) {
            if (c == '\\') {
                readEscape();
            } else if (quote != 0) {
                readQuoted(c);
            } else if (c == '"' || c == '\'') {
                quote = c;
                inWord = true;
            } else if (Character.isWhitespace(c)) {
                endWord();
            } else {
                append(c);
            }
        }

        private void readQuoted(char c) {
            if (c == quote) {
                quote = 0;
            } else {
                append(c);
            }
        }

        private void append(int c) {
            word.appendCodePoint(c);
            inWord = true;
        }

        private void endWord() {
            if (inWord) {
                words.add(word.toString());
            }
            word.setLength(0);
            inWord = false;
        }

        private void readEscape() {
            var c = position < value.length() ? value.charAt(position) : '\0';
            var plain = ESCAPE_LETTERS.indexOf(c);
            if (plain >= 0) {
                position++;
                append(ESCAPE_VALUES.charAt(plain));
            } else if (!readNumericEscape(c)) {
                broken = !relaxed;
                append('\\');
            }
        }

        private boolean readNumericEscape(char c) {
            return switch (c) {
                case 'x' -> readDigits(1, 2, 16);
                case 'u' -> readDigits(1, 4, 16);
                case 'U' -> readDigits(1, 8, 16);
                default -> readDigits(0, 3, 8);
            };
        }

        private boolean readDigits(int skip, int count, int radix) {
            var end = position + skip + count;
            if (end > value.length()) {
                return false;
            }
            var digits = value.substring(position + skip, end);
            if (!digits.chars().allMatch(c -> Character.digit(c, radix) >= 0)) {
                return false;
            }
            var code = Long.parseLong(digits, radix);
            if (code == 0 || !Character.isValidCodePoint((int) Math.min(code, Integer.MAX_VALUE))) {
                return false;
            }
            position = end;
            append((int) code);
            return true;
        }
    }
}
