package dev.quorate.core.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The flags in an argument list of etcd, as Go reads them: `--flag=value`, `-flag=value`, `--flag value`, `--flag`.
///
/// - `values`: by the flag's name without dashes; for a repeated flag, the last value
/// - `withColon`: flags written as `--flag: value` or `--flag:value`, which etcd does not know; their intended values
///   are also in `values`
/// - `withoutValue`: flags that need a value and have none
/// - `strays`: words that belong to no flag, each with the flag before it
public record ParsedFlags(
        SortedMap<String, String> values,
        SortedMap<String, String> withColon,
        List<String> withoutValue,
        SortedMap<String, String> strays) {
    public static ParsedFlags parse(List<String> arguments) {
        var parser = new Parser(arguments);
        while (parser.position < arguments.size()) {
            parser.readNextFlag();
        }
        return new ParsedFlags(parser.values, parser.withColon, parser.withoutValue, parser.strays);
    }

    private static final class Parser {
        private final List<String> arguments;
        private final SortedMap<String, String> values = new TreeMap<>();
        private final SortedMap<String, String> withColon = new TreeMap<>();
        private final List<String> withoutValue = new ArrayList<>();
        private final SortedMap<String, String> strays = new TreeMap<>();
        private final long literalCount;
        private String previousFlag = "";
        private int position = 1;

        Parser(List<String> arguments) {
            this.arguments = arguments;
            this.literalCount = arguments.stream()
                    .takeWhile(word -> word.chars().noneMatch(c -> "|&;<>`(){}$#\\".indexOf(c) >= 0))
                    .count();
        }

        void readNextFlag() {
            var word = arguments.get(position++);
            if (!word.startsWith("-")) {
                if (!previousFlag.isEmpty() && isLiteralSoFar()) {
                    strays.put(previousFlag, word);
                }
                previousFlag = "";
                return;
            }
            var flag = word.replaceFirst("^--?", "");
            previousFlag = flag.split("=", 2)[0];
            var equals = flag.indexOf('=');
            var colon = flag.indexOf(':');
            if (colon > 0 && (equals < 0 || colon < equals)) {
                var value = colon == flag.length() - 1 ? readOptionalValue() : flag.substring(colon + 1);
                withColon.put(flag.substring(0, colon), value);
                values.put(flag.substring(0, colon), value);
            } else if (equals >= 0) {
                values.put(flag.substring(0, equals), flag.substring(equals + 1));
            } else {
                values.put(flag, readValue(flag));
            }
        }

        private String readValue(String flag) {
            var kind = FlagKind.of(flag);
            if (kind.equals(Optional.of(FlagKind.SWITCH))) {
                return "true";
            }
            if (kind.isEmpty()) {
                return readOptionalValue();
            }
            if (position == arguments.size() || arguments.get(position).matches("(?s)--?[A-Za-z].*")) {
                withoutValue.add(flag);
                return "";
            }
            return arguments.get(position++);
        }

        /// Whether the words so far reach etcd as they stand: a shell or a template may make something else of them.
        private boolean isLiteralSoFar() {
            return position <= literalCount;
        }

        /// Returns the next word unless it is a flag itself. A flag without a value means `true`.
        private String readOptionalValue() {
            return position < arguments.size() && !arguments.get(position).startsWith("-")
                    ? arguments.get(position++)
                    : "true";
        }
    }
}
