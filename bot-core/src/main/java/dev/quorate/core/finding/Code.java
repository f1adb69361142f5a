package dev.quorate.core.finding;

import dev.quorate.core.cluster.Address;
import java.util.List;
/// One kind of finding, and its row in the page of symptoms and cures.
///
/// - `id`: such as `disk-full`. Scripts and alerts match it, so it never changes.
/// - `symptom`, `cause`, `cure`: in general terms, without naming a host

public record Code(String id, Layer layer, Severity severity, String symptom, String cause, String cure) {

    /// Begins a finding of this kind. `summary` is one sentence that names the subject and the cause.
    public Finding at(Subject subject, String summary) {
        return new Finding(this, severity, subject, summary, List.of(), "", List.of());
    }

    public Finding on(Address host, String summary) {
        return at(new Subject.Host(host), summary);
    }

    public Finding inCluster(String summary) {
        return at(new Subject.Cluster(), summary);
    }
}
