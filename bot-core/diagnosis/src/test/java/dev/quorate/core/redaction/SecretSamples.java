package dev.quorate.core.redaction;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/// Makes up secrets of every class and puts them where programs put them.
final class SecretSamples {
    private static final String WORD = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private final Random random;

    SecretSamples(Random random) {
        this.random = random;
    }

    enum Kind {
        PEM,
        SSH_KEY,
        OWN,
        JWT,
        BEARER,
        BASIC,
        USER_INFO,
        PASSWORD,
        TOKEN,
        API_KEY,
        AWS,
        SLACK,
        SLACK_WEBHOOK,
        DISCORD,
        DISCORD_WEBHOOK,
        DISCOVERY,
        RANDOM_MIXED,
        RANDOM_HEX,
        RANDOM_UPPER
    }

    /// - `lines`: what is logged
    /// - `secret`: what must be hidden; for a key, each of its lines
    record Logged(Kind kind, List<String> lines, List<String> secret) {}

    Logged next(Kind kind, List<String> own) {
        return switch (kind) {
            case PEM -> key(kind, "RSA PRIVATE KEY");
            case SSH_KEY -> key(kind, "OPENSSH PRIVATE KEY");
            case OWN -> framed(kind, "it sent ", own.get(random.nextInt(own.size())));
            case JWT -> framed(kind, "", "eyJ" + word(27) + "." + word(54) + "." + word(43));
            case BEARER -> framed(kind, "authentication is Bearer ", word(30));
            case BASIC -> framed(kind, "sent header Basic ", base64("root:" + word(9)));
            case USER_INFO -> framed(kind, "http://root:", word(9), "@10.0.1.2:2379/health");
            case PASSWORD -> framed(kind, "password=", word(8));
            case TOKEN -> framed(kind, "auth_token: ", word(20));
            case API_KEY -> framed(kind, "API key: ", word(24));
            case AWS -> framed(kind, "used ", "AKIA" + drawn("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", 16));
            case SLACK -> framed(kind, "got ", "xoxb-" + drawn("0123456789", 12) + "-" + word(24));
            case SLACK_WEBHOOK -> framed(kind, "https://hooks.slack.com/services/", "T0/B0/" + word(24));
            case DISCORD -> framed(kind, "login of ", "M" + word(23) + ".Ga" + word(4) + "." + word(38));
            case DISCORD_WEBHOOK -> framed(kind, "https://discord.com/api/v10/webhooks/", "123456789/" + word(60));
            case DISCOVERY -> framed(kind, "discovery.etcd.io/", drawn("0123456789abcdef", 32));
            case RANDOM_MIXED -> framed(kind, "seed=", drawn(WORD + "+/", 43));
            case RANDOM_HEX -> framed(kind, "seed=", drawn("0123456789abcdef", 40));
            case RANDOM_UPPER -> framed(kind, "seed=", drawn("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", 40));
        };
    }

    private Logged framed(Kind kind, String before, String secret) {
        return framed(kind, before, secret, "");
    }

    /// Bare, among words, in JSON, in JSON within a string and after its line break, in color, in base64.
    private Logged framed(Kind kind, String before, String secret, String after) {
        var text = before + secret + after;
        return switch (random.nextInt(6)) {
            case 0 -> logged(kind, text, secret);
            case 1 -> logged(kind, "2026-11-22 error: peer said " + text + " and left", secret);
            case 2 -> logged(kind, "{\"level\":\"warn\",\"msg\":\"" + text + "\",\"took\":\"1ms\"}", secret);
            case 3 -> logged(kind, "msg=\"{\\\"a\\\":\\\"line\\n" + text + "\\\"}\" ok", secret);
            case 4 ->
                logged(
                        kind,
                        "\u001b[31m" + before + "\u001b[1m" + secret.charAt(0) + "\u001b[0m" + secret.substring(1)
                                + after,
                        secret.substring(1));
            default -> {
                var encoded = base64("found " + text + " there");
                yield logged(kind, "data: " + encoded, encoded.substring(encoded.length() / 2, encoded.length() - 4));
            }
        };
    }

    private Logged logged(Kind kind, String line, String secret) {
        return new Logged(kind, List.of(line), List.of(secret));
    }

    /// Logs a key over several lines, in one JSON line, or in base64.
    private Logged key(Kind kind, String label) {
        var body = new ArrayList<String>();
        for (var line = 0; line < 12; line++) {
            body.add(drawn(WORD + "+/", 64));
        }
        body.add(drawn(WORD, 20) + "==");
        var all = new ArrayList<>(List.of("-----BEGIN " + label + "-----"));
        all.addAll(body);
        all.add("-----END " + label + "-----");
        return switch (random.nextInt(4)) {
            case 0 -> new Logged(kind, List.of("{\"key\":\"" + String.join("\\n", all) + "\"}"), body);
            case 1 -> {
                var encoded = base64(String.join("\n", all));
                yield new Logged(kind, List.of("tls.key: " + encoded), List.of(encoded.substring(60, 120)));
            }
            // The bot started to follow the log in the middle of the key.
            case 2 -> new Logged(kind, List.copyOf(all.subList(4, all.size())), body.subList(3, body.size()));
            default -> new Logged(kind, List.copyOf(all), body);
        };
    }

    String word(int length) {
        return drawn(WORD, length);
    }

    private String drawn(String from, int length) {
        var text = new StringBuilder();
        for (var i = 0; i < length; i++) {
            text.append(from.charAt(random.nextInt(from.length())));
        }
        return text.toString();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
