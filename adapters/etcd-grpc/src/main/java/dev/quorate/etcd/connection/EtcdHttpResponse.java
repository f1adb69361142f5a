package dev.quorate.etcd.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import com.google.common.primitives.Longs;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.json.ForeignJson;
import java.util.Optional;
import java.util.OptionalLong;
import okhttp3.Headers;

/// The response to one request of the v2 API.
public record EtcdHttpResponse(int status, Headers headers, String body) {

    public boolean isSuccess() {
        return status() / 100 == 2;
    }

    /// Checks whether the user or password is wrong, or is required and missing.
    public boolean isDenial() {
        return status() == 401 || status() == 403;
    }

    /// Returns the body as JSON, or a missing node if it is not JSON.
    public JsonNode json() {
        return ForeignJson.parse(body);
    }

    /// Returns the message in the body of a v2 error.
    public String errorMessage() {
        return json().path("message").asText();
    }

    public OptionalLong numberHeader(String header) {
        return readNumber(headers, header);
    }

    /// Empty if the header is missing, or is no number.
    public static OptionalLong readNumber(Headers headers, String name) {
        var number = Longs.tryParse(Strings.nullToEmpty(headers.get(name)));
        return number == null ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /// The id of the cluster that answers; every answer about keys and members carries it.
    public ClusterId clusterId() {
        var id = Optional.ofNullable(headers.get("X-Etcd-Cluster-Id")).flatMap(MemberId::parse);
        return new ClusterId(id.map(MemberId::value).orElse(0L));
    }
}
