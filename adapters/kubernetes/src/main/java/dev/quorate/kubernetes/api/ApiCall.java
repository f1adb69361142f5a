package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.core.network.HttpClients;
import okhttp3.Request;

/// One request to the API server. `isChange` is false for a dry run.
record ApiCall(String method, String path, String body, boolean isChange) {
    static ApiCall get(String path) {
        return new ApiCall("GET", path, "", false);
    }

    static ApiCall patch(String path, JsonNode patch, boolean dryRun) {
        var query = "?fieldManager=quorate" + (dryRun ? "&dryRun=All" : "");
        return new ApiCall("PATCH", path + query, patch.toString(), !dryRun);
    }

    /// The API server ignores the query of a DELETE that has a body. Proxies and audit logs see only the query.
    static ApiCall delete(String path, String uid, boolean force, boolean dryRun) {
        var options =
                JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putObject("preconditions").put("uid", uid);
        if (force) {
            options.put("gracePeriodSeconds", 0);
        }
        if (dryRun) {
            options.putArray("dryRun").add("All");
        }
        return new ApiCall("DELETE", path + (dryRun ? "?dryRun=All" : ""), options.toString(), !dryRun);
    }

    static ApiCall review(Right right) {
        var review = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SelfSubjectAccessReview");
        review.putObject("spec")
                .putObject("resourceAttributes")
                .put("namespace", right.namespace())
                .put("verb", right.verb())
                .put("resource", right.resource())
                .put("subresource", right.subresource())
                .put("name", right.name());
        return new ApiCall("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review.toString(), false);
    }

    boolean isExec() {
        return path.contains("/exec?");
    }

    boolean isGet() {
        return method.equals("GET");
    }

    void addTo(Request.Builder request) {
        request.header("Accept", "application/json, */*");
        if (!isGet()) {
            var type = method.equals("PATCH") ? "application/strategic-merge-patch+json" : "application/json";
            request.method(method, HttpClients.toBody(type, body));
        }
    }

    /// For a failure that does not tell whether the API server has carried out this request.
    KubernetesException leaveInDoubt(KubernetesException failure) {
        return new KubernetesException(failure.kind(), failure.why(), failure.instead(), isChange);
    }
}
