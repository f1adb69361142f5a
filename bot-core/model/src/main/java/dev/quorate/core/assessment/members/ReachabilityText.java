package dev.quorate.core.assessment.members;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.text.Amounts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// Says that members have begun or ceased to answer.
public final class ReachabilityText {
    private ReachabilityText() {}

    /// Returns one sentence for each kind of change, with all the hosts that it applies to.
    ///
    /// - `changed`: the endpoints that answer now and did not before, or the other way round
    public static List<String> describeChanges(List<EndpointView> changed, ClusterState seen) {
        var hosts = changed.stream()
                .collect(Collectors.groupingBy(
                        ReachabilityText::describeChange,
                        LinkedHashMap::new,
                        Collectors.mapping(view -> seen.nameOf(view).value(), Collectors.toList())));
        return hosts.entrySet().stream()
                .map(change -> Amounts.list(change.getValue()) + change.getKey())
                .toList();
    }

    private static String describeChange(EndpointView view) {
        return switch (view) {
            case EndpointView.Answered _ -> " answered again.";
            case EndpointView.Silent silent ->
                switch (silent.kind()) {
                    case DENIED -> " denied me access.";
                    case TLS -> " could not be checked, because the TLS handshake failed.";
                    case TUNNEL -> " could not be checked, because my tunnel failed.";
                    case BOT_LATE -> " could not be checked, because my own machine was too slow.";
                    case REFUSED, TIMEOUT, OTHER -> " stopped answering.";
                };
        };
    }
}
