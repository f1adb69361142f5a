package dev.quorate.core.redaction;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The forms in which one of our secrets may reappear: verbatim, in JSON, in a URL, or inside base64 data.
final class SecretEncodings {
    /// Redacting a shorter secret would hide half of every log.
    static final int MIN_SECRET_LENGTH = 6;

    /// The minimum length of a base64 form, without the characters that depend on neighboring bytes.
    private static final int SHORTEST_ENCODED = 8;

    /// The minimum length for a line of a key.
    private static final int SHORTEST_LINE = 16;

    private SecretEncodings() {}

    /// Maps each form to its secret. In a multi-line text each line is a secret, except the lines that name the type
    /// of the text.
    static Map<String, String> of(String secret) {
        var lines = secret.strip().lines().map(String::strip).toList();
        var forms = new LinkedHashMap<String, String>();
        if (lines.size() == 1 && lines.getFirst().length() >= MIN_SECRET_LENGTH) {
            addEncodings(lines.getFirst(), forms);
        } else if (lines.size() > 1) {
            lines.stream()
                    .filter(line -> line.length() >= SHORTEST_LINE && !line.startsWith("----"))
                    .forEach(line -> forms.put(line, line));
        }
        return forms;
    }

    private static void addEncodings(String secret, Map<String, String> forms) {
        forms.put(secret, secret);
        forms.putIfAbsent(secret.replace("\\", "\\\\").replace("\"", "\\\""), secret);
        forms.putIfAbsent(secret.replace("&", "\\u0026").replace("<", "\\u003c").replace(">", "\\u003e"), secret);
        var inUrl = URLEncoder.encode(secret, StandardCharsets.UTF_8);
        forms.putIfAbsent(inUrl, secret);
        forms.putIfAbsent(inUrl.replace("+", "%20"), secret);
        for (var before = 0; before < 3; before++) {
            for (var encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
                var encoded = encodeAtOffset(secret, before, encoder);
                if (encoded.length() >= SHORTEST_ENCODED) {
                    forms.putIfAbsent(encoded, secret);
                }
            }
        }
    }

    /// Encodes the secret at offset `before` in a group of three bytes. It leaves out the characters that
    /// depend on neighboring bytes.
    private static String encodeAtOffset(String secret, int before, Base64.Encoder encoder) {
        var own = secret.getBytes(StandardCharsets.UTF_8);
        var bytes = new byte[before + own.length];
        System.arraycopy(own, 0, bytes, before, own.length);
        var begin = before == 0 ? 0 : before + 1;
        return encoder.encodeToString(bytes).substring(begin, bytes.length * 8 / 6);
    }
}
