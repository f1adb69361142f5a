package dev.quorate.etcd;

import static dev.quorate.core.cluster.keys.Clients.PatroniScope.DEFAULT_NAMESPACE;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.keys.Clients;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Recognizes Kubernetes and Patroni by their keys. One member answers by itself, so this needs no quorum.
record ClientKeysReader(KVGrpc.KVBlockingStub keys) {
    static final int MAX_SCOPES = 32;

    /// The member loads the values of the keys that it lists.
    static final int MAX_LISTED_KEYS = 500;

    private static final int MAX_CONFIG_BYTES = 256 << 10;

    /// kube-apiserver writes the first before each compaction, whatever its prefix. The second is there from its
    /// start.
    private static final List<String> KUBERNETES_KEYS = List.of("compact_rev_key", "/registry/namespaces/default");

    private static final String CONFIG = "/config";

    boolean hasKubernetes() {
        return KUBERNETES_KEYS.stream().anyMatch(new RangeKeyReader(keys)::exists);
    }

    /// Beside Kubernetes, whose values are many and large, only Patroni's default namespace is searched.
    Clients readClients() {
        var kubernetes = hasKubernetes();
        var names = new TreeSet<String>();
        var isCutOff = !kubernetes && listKeys("", names);
        if (kubernetes || isCutOff) {
            isCutOff |= listKeys(DEFAULT_NAMESPACE, names);
        }
        var folders = names.stream()
                .filter(name -> name.endsWith(CONFIG))
                .map(name -> name.substring(0, name.length() - CONFIG.length()))
                .filter(folder -> isScope(folder, names))
                .toList();
        var scopes = folders.stream()
                .limit(MAX_SCOPES)
                .map(folder -> PatroniConfig.parse(
                        nameOf(folder),
                        readValue(folder + CONFIG),
                        names.contains(folder + "/failsafe"),
                        readValue(folder + "/leader")))
                .toList();
        return new Clients(kubernetes, scopes, !scopes.isEmpty() && (isCutOff || folders.size() > MAX_SCOPES), false);
    }

    /// Many programs have a key `config`, and Patroni's may be an empty object. So the keys beside it decide.
    private static boolean isScope(String folder, Set<String> names) {
        return names.contains(folder + "/initialize")
                && Stream.of("/leader", "/status", "/optime/leader").anyMatch(key -> names.contains(folder + key));
    }

    private static String nameOf(String folder) {
        return folder.startsWith(DEFAULT_NAMESPACE + "/") ? folder.substring(DEFAULT_NAMESPACE.length() + 1) : folder;
    }

    /// Adds the first keys of the folder to `names`, and returns whether there are more.
    private boolean listKeys(String folder, Set<String> names) {
        var page = keys.range(requestFor(folder + "/")
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"))
                .setKeysOnly(true)
                .setLimit(MAX_LISTED_KEYS)
                .build());
        page.getKvsList().forEach(key -> names.add(key.getKey().toStringUtf8()));
        return page.getMore();
    }

    /// Empty if the value is gone or too large.
    private String readValue(String key) {
        try {
            var found = keys.withMaxInboundMessageSize(MAX_CONFIG_BYTES)
                    .range(requestFor(key).build());
            return found.getKvsCount() == 0 ? "" : found.getKvs(0).getValue().toStringUtf8();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                return "";
            }
            throw e;
        }
    }

    private static RangeRequest.Builder requestFor(String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setSerializable(true);
    }
}
