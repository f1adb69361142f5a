package dev.quorate.http.page;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.incident.IncidentId;
import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.core.run.RunId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/// An address on our own site. Parameters without a value are left out.
record SiteLink(String path, Map<String, String> parameters) {

    static final String CLUSTERS_PATH = WebPageAddress.CLUSTERS_PATH;
    static final String INCIDENTS_PATH = "/incidents/";
    static final String RECORD_PATH = "/record";

    SiteLink {
        parameters = Map.copyOf(parameters);
    }

    static SiteLink to(String path) {
        return new SiteLink(path, Map.of());
    }

    static String to(ClusterName cluster) {
        return CLUSTERS_PATH + cluster;
    }

    static String to(RunId run) {
        return WebPageAddress.RUNS_PATH + run;
    }

    static String to(IncidentId incident) {
        return INCIDENTS_PATH + incident;
    }

    SiteLink withParam(String name, Object value) {
        var more = new HashMap<>(parameters);
        more.put(name, value.toString());
        return new SiteLink(path, more);
    }

    @Override
    public String toString() {
        var query = parameters.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(one -> one.getKey() + "=" + URLEncoder.encode(one.getValue(), StandardCharsets.UTF_8))
                .sorted()
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }
}
