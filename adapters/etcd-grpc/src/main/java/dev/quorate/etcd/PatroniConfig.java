package dev.quorate.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.cluster.keys.Clients.PatroniMode;
import dev.quorate.core.cluster.keys.Clients.PatroniScope;
import java.util.Locale;
import java.util.Set;

/// The value of a scope's key `config`, with the defaults, minimums and spellings of Patroni's `config.py`.
record PatroniConfig(JsonNode settings) {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final Set<String> TRUE_WORDS = Set.of("on", "true", "yes", "1");

    /// `failsafe_mode` works only once the leader has written the key `failsafe`, which Patroni 2 never does.
    static PatroniScope parse(String name, String json, boolean hasFailsafeKey, String leader) {
        var unreadable = new PatroniScope(name, PatroniMode.UNREADABLE, 0, 0, leader);
        try {
            var settings = JSON.readTree(json);
            return settings.isObject() ? new PatroniConfig(settings).toScope(name, hasFailsafeKey, leader) : unreadable;
        } catch (JsonProcessingException | NumberFormatException | ArithmeticException _) {
            return unreadable;
        }
    }

    /// A primary sleeps for `loop_wait`, and then has `retry_timeout` each to read the cluster and to renew its lock.
    /// Only newer releases shorten these times to fit into `ttl`, so the range covers both.
    private PatroniScope toScope(String name, boolean hasFailsafeKey, String leader) {
        var ttl = Math.max(20, readSeconds("ttl", 30));
        var loopWait = Math.max(1, readSeconds("loop_wait", 10));
        var retryTimeout = Math.max(3, readSeconds("retry_timeout", 10));
        var unpaused = isOn("failsafe_mode") && hasFailsafeKey ? PatroniMode.FAILSAFE : PatroniMode.DEMOTES;
        return new PatroniScope(
                name,
                isOn("pause") ? PatroniMode.PAUSED : unpaused,
                Math.min(retryTimeout, (ttl - 1) / 2),
                Math.toIntExact(loopWait + 2L * retryTimeout),
                leader);
    }

    private int readSeconds(String key, int byDefault) {
        var value = settings.path(key);
        if (value.isMissingNode()) {
            return byDefault;
        }
        return value.canConvertToInt()
                ? value.intValue()
                : Integer.parseInt(value.asText().strip());
    }

    private boolean isOn(String key) {
        return TRUE_WORDS.contains(settings.path(key).asText().toLowerCase(Locale.ROOT));
    }
}
