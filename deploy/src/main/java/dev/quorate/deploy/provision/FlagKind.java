package dev.quorate.deploy.provision;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// What a flag of etcd takes, as Go's package `flag` parses it.
enum FlagKind {
    SWITCH("true or false"),
    COUNT("a whole number, without a unit"),
    INTEGER("a whole number, without a unit"),
    DURATION("a number with a unit, such as 10s"),
    TEXT("a text");

    private static final Map<String, FlagKind> KNOWN = read();
    private static final String EXPERIMENTAL = "experimental-";

    private final String wanted;

    FlagKind(String wanted) {
        this.wanted = wanted;
    }

    String wanted() {
        return wanted;
    }

    static Optional<FlagKind> of(String flag) {
        return Optional.ofNullable(KNOWN.get(flag.replaceFirst("^" + EXPERIMENTAL, "")));
    }

    /// The flag that an unknown one was probably meant to be.
    static Optional<String> near(String flag) {
        var usual = flag.toLowerCase(Locale.ROOT).replace('_', '-');
        return of(usual)
                .map(_ -> usual)
                .or(() -> KNOWN.keySet().stream()
                        .filter(known -> Spelling.isSlip(known, usual))
                        .findFirst());
    }

    static boolean isOn(String value) {
        return value.matches("1|t|T|true|TRUE|True");
    }

    boolean accepts(String value) {
        return switch (this) {
            case SWITCH -> isOn(value) || value.matches("0|f|F|false|FALSE|False");
            case COUNT ->
                value.matches("\\d.*")
                        && number(value).filter(n -> n.bitLength() <= 64).isPresent();
            case INTEGER -> number(value).filter(n -> n.bitLength() < 64).isPresent();
            case DURATION ->
                value.length() < 100 && value.matches("[-+]?(0|((\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))++)");
            case TEXT -> true;
        };
    }

    /// Go reads a leading zero as octal, and allows an underscore between digits.
    static Optional<BigInteger> number(String value) {
        if (value.length() > 80 || !value.matches("[-+]?\\d(_?\\p{Alnum})*")) {
            return Optional.empty();
        }
        var digits = value.replaceAll("[-+_]", "").toLowerCase(Locale.ROOT);
        var radix = digits.startsWith("0x") ? 16 : digits.startsWith("0b") ? 2 : digits.startsWith("0") ? 8 : 10;
        try {
            var number = new BigInteger(digits.replaceFirst("^0[xbo]", ""), radix);
            return Optional.of(value.startsWith("-") ? number.negate() : number);
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Map<String, FlagKind> read() {
        try (var in = Objects.requireNonNull(FlagKind.class.getResourceAsStream("etcd-flags.txt"), "our own file")) {
            var known = new TreeMap<String, FlagKind>();
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> List.of(line.split(" ", -1)))
                    .forEach(words -> words.subList(1, words.size())
                            .forEach(flag ->
                                    known.put(flag, valueOf(words.getFirst().toUpperCase(Locale.ROOT)))));
            return Collections.unmodifiableMap(known);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
