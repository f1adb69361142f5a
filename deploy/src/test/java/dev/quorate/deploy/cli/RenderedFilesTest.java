package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.runbooks.provision.EtcdConfigSection;
import dev.quorate.runbooks.provision.HostFileFormat;
import dev.quorate.runbooks.provision.NewHost;
import dev.quorate.runbooks.provision.RenderedHostFiles;
import dev.quorate.runbooks.provision.SystemdDropIn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RenderedFilesTest {
    private final RenderedFiles files = render(List.of(), Optional.empty());

    private static RenderedFiles render(List<String> containerLinuxRemarks, Optional<HostFileFormat> only) {
        return new RenderedFiles(
                new NewHost("node4", new Address("10.0.1.4")),
                new RenderedHostFiles(
                        "etcd:\n",
                        List.of(new SystemdDropIn("20-a.conf", "[Service]\nA=\"b\"\n")),
                        "{}\n",
                        List.of("Add it first."),
                        containerLinuxRemarks,
                        new EtcdConfigSection(Optional.of("3.5.16"), List.of())),
                only);
    }

    @Test
    void a_remark_about_container_linux_is_left_out_for_another_format() {
        var remarks = List.of("It mounts one directory.");
        assertThat(render(remarks, Optional.empty()).toLines()).contains("! It mounts one directory.");
        assertThat(render(remarks, Optional.of(HostFileFormat.ENV)).toLines())
                .contains("# Add it first.")
                .noneMatch(line -> line.contains("mounts"));
    }

    @Test
    void people_get_each_form_below_its_title() {
        assertThat(files.toLines())
                .containsExactly(
                        "! Add it first.",
                        "",
                        "--- 1. Container Linux Config, for the config transpiler and never for a host",
                        "etcd:",
                        "",
                        "--- 2. what it compiles to: /etc/systemd/system/etcd-member.service.d/20-a.conf",
                        "[Service]\nA=\"b\"",
                        "",
                        "--- 3. Ignition 2.0.0, for the first boot of node4",
                        "{}");
    }

    @Test
    void scripts_get_an_object_for_each_file() {
        assertThat(files.toJson(Instant.parse("2026-11-22T02:11:42Z")))
                .extracting(Object::toString)
                .containsExactly(
                        "{\"at\":\"2026-11-22T02:11:42Z\",\"kind\":\"remark\",\"text\":\"Add it first.\"}",
                        "{\"at\":\"2026-11-22T02:11:42Z\",\"kind\":\"file\",\"form\":\"container-linux-config\","
                                + "\"name\":\"node4.yaml\",\"text\":\"etcd:\\n\"}",
                        "{\"at\":\"2026-11-22T02:11:42Z\",\"kind\":\"file\",\"form\":\"drop-in\","
                                + "\"name\":\"20-a.conf\",\"text\":\"[Service]\\nA=\\\"b\\\"\\n\"}",
                        "{\"at\":\"2026-11-22T02:11:42Z\",\"kind\":\"file\",\"form\":\"ignition\","
                                + "\"name\":\"node4.json\",\"text\":\"{}\\n\"}");
    }
}
