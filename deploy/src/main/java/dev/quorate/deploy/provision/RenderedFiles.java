package dev.quorate.deploy.provision;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.core.plan.Refusal;
import dev.quorate.runbooks.provision.HostFileFormat;
import dev.quorate.runbooks.provision.NewHost;
import dev.quorate.runbooks.provision.RenderedHostFiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats a rendering for people (each form under a title line) or for scripts (one JSON object per file).
public record RenderedFiles(NewHost host, RenderedHostFiles rendering, Optional<HostFileFormat> only) {
    private static final String FOLDER = "/etc/systemd/system/etcd-member.service.d/";

    /// `form` is its name for scripts.
    private record Form(String form, String title, String file, String text) {}

    public List<String> lines() {
        var lines = new ArrayList<String>();
        // One file alone can be redirected: each form takes `#` for a comment.
        remarks().forEach(remark -> lines.add((only.isPresent() ? "# " : "! ") + remark));
        for (var form : forms()) {
            lines.add("");
            lines.add((only.isPresent() ? "# " : "--- ") + form.title());
            lines.add(form.text().stripTrailing());
        }
        return lines;
    }

    public List<ObjectNode> json(Instant at) {
        var objects = new ArrayList<ObjectNode>();
        remarks().forEach(remark -> objects.add(object(at, "remark").put("text", remark)));
        forms().forEach(form -> objects.add(object(at, "file")
                .put("form", form.form())
                .put("name", form.file())
                .put("text", form.text())));
        return objects;
    }

    public static ObjectNode json(Instant at, Refusal refusal) {
        return object(at, "refusal").put("text", refusal.text());
    }

    private static ObjectNode object(Instant at, String kind) {
        return JsonNodeFactory.instance.objectNode().put("at", at.toString()).put("kind", kind);
    }

    private Stream<String> remarks() {
        return rendering.remarks().stream().filter(remark -> only.isEmpty() || !remark.startsWith("Container Linux"));
    }

    private List<Form> forms() {
        if (only.isPresent()) {
            var form = only.get();
            return List.of(new Form(form.optionName(), form.path(), form.path(), form.render(rendering.settings())));
        }
        var forms = new ArrayList<Form>();
        forms.add(new Form(
                "container-linux-config",
                "1. Container Linux Config, for the config transpiler and never for a host",
                host.name() + ".yaml",
                rendering.config()));
        rendering
                .dropIns()
                .forEach(dropIn -> forms.add(new Form(
                        "drop-in",
                        "2. what it compiles to: " + FOLDER + dropIn.name(),
                        dropIn.name(),
                        dropIn.contents())));
        forms.add(new Form(
                "ignition",
                "3. Ignition 2.0.0, for the first boot of " + host.name(),
                host.name() + ".json",
                rendering.ignition()));
        return forms;
    }
}
