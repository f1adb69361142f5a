package dev.quorate.deploy.cli;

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
    private record OutputFile(String form, String title, String file, String text) {}

    public List<String> toLines() {
        var lines = new ArrayList<String>();
        // One file alone can be redirected: each form takes `#` for a comment.
        remarks().forEach(remark -> lines.add((only.isPresent() ? "# " : "! ") + remark));
        for (var outputFile : listFiles()) {
            lines.add("");
            lines.add((only.isPresent() ? "# " : "--- ") + outputFile.title());
            lines.add(outputFile.text().stripTrailing());
        }
        return lines;
    }

    public List<ObjectNode> toJson(Instant at) {
        var objects = new ArrayList<ObjectNode>();
        remarks().forEach(remark -> objects.add(newJsonObject(at, "remark").put("text", remark)));
        for (var file : listFiles()) {
            var json = newJsonObject(at, "file").put("form", file.form());
            objects.add(json.put("name", file.file()).put("text", file.text()));
        }
        return objects;
    }

    public static ObjectNode toJson(Instant at, Refusal refusal) {
        return newJsonObject(at, "refusal")
                .put("text", refusal.text())
                .put("code", refusal.code().id());
    }

    private static ObjectNode newJsonObject(Instant at, String kind) {
        return JsonNodeFactory.instance.objectNode().put("at", at.toString()).put("kind", kind);
    }

    private Stream<String> remarks() {
        return Stream.concat(
                rendering.remarks().stream(),
                only.isEmpty() ? rendering.containerLinuxRemarks().stream() : Stream.empty());
    }

    private List<OutputFile> listFiles() {
        if (only.isPresent()) {
            var form = only.get();
            return List.of(
                    new OutputFile(form.optionName(), form.path(), form.path(), form.render(rendering.settings())));
        }
        var forms = new ArrayList<OutputFile>();
        forms.add(new OutputFile(
                "container-linux-config",
                "1. Container Linux Config, for the config transpiler and never for a host",
                host.name() + ".yaml",
                rendering.config()));
        for (var dropIn : rendering.dropIns()) {
            var title = "2. what it compiles to: " + FOLDER + dropIn.name();
            forms.add(new OutputFile("drop-in", title, dropIn.name(), dropIn.contents()));
        }
        var title = "3. Ignition 2.0.0, for the first boot of " + host.name();
        forms.add(new OutputFile("ignition", title, host.name() + ".json", rendering.ignition()));
        return forms;
    }
}
