package dev.quorate.deploy.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests typical user files. Each has one mistake, which is reported once, however the file was saved.
final class OrdinaryFilesTest {
    private static final String LIST = "kv1=http://10.30.0.11:2380,kv2=http://10.30.0.12:2380";
    private static final String NOT_LISTED = "has no kv3, only kv1, kv2";
    private static final String VARIABLES = "ETCD_NAME=kv3\nETCD_INITIAL_CLUSTER=\"" + LIST + "\"\n";
    private static final String UNIT = """
        [Service]
        EnvironmentFile=-/etc/etcd.env
        ExecStart=/bin/etcd --name=kv1 --initial-advertise-peer-urls=http://10.30.0.11:2380
        """;

    @TempDir
    Path temporary;

    static Stream<Arguments> forms() {
        var dropIn = "[Service]\nEnvironment=ETCD_NAME=kv3 ETCD_INITIAL_CLUSTER=" + LIST;
        return Stream.of(
                arguments(
                        "cloud-config",
                        "#cloud-config\ncoreos:\n  etcd2:\n    name: kv3\n    initial-cluster: " + LIST),
                arguments("environment file", "[member]\n" + VARIABLES + "[cluster]\n"),
                arguments("environment file", "DAEMON_ARGS=\"--name kv3 --initial-cluster " + LIST + "\""),
                arguments("environment file", "ETCD_OPTS=\"--name kv3 --initial-cluster " + LIST + "\""),
                arguments("script", "#!/bin/sh\nexport ETCD_NAME=kv3\nexec /bin/etcd \\\n --initial-cluster " + LIST),
                arguments("script", "#!/bin/sh\ndocker run -e ETCD_NAME=kv3 etcd etcd --initial-cluster " + LIST),
                arguments("own configuration file", "name: kv3\ndiscovery:\ninitial-cluster: " + LIST),
                arguments(
                        "static pod",
                        "kind: Pod\n"
                                + "spec:\n"
                                + "  containers:\n"
                                + "  - name: etcd\n"
                                + "    command:\n"
                                + "    - etcd\n"
                                + "    - --name=kv3\n"
                                + "    - --initial-cluster="
                                + LIST),
                arguments(
                        "quadlet",
                        "[Container]\nImage=etcd\nEnvironment=ETCD_NAME=kv3\nExec=--initial-cluster " + LIST),
                arguments(
                        "Butane with etcd.service", butane("/etc/systemd/system/etcd.service.d/30-join.conf", dropIn)),
                arguments("Butane with etcd.env", butane("/etc/etcd.env", VARIABLES)),
                arguments("Ignition 3.4.0 with etcd.env", """
                    {"ignition": {"version": "3.4.0"},
                     "storage": {"files": [{"path": "/etc/etcd.env", "contents": {"source": "data:,%s"}}]}}
                    """.formatted(
                                URLEncoder.encode(VARIABLES, StandardCharsets.UTF_8))));
    }

    private static String butane(String path, String text) {
        return "variant: flatcar\nversion: 1.0.0\nstorage:\n  files:\n  - path: " + path
                + "\n    contents:\n      inline: |\n" + text.indent(8);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void each_form_is_named_and_its_settings_are_read(String kind, String text) {
        var read = new HostFileReader(Folder.at(temporary).write("etcd.service", text)).read();
        assertThat(read.lines().getFirst().format()).startsWith("ok").contains(kind);
        assertThat(said(text)).noneMatch(line -> line.startsWith("ok"));
        a_mistake_is_named_once(NOT_LISTED, text);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                service(
                        "a space after a comma",
                        "Environment=\"ETCD_INITIAL_CLUSTER=" + LIST.replace(",", ", ") + "\""),
                service("URL must not contain a path", "Environment=ETCD_LISTEN_PEER_URLS=http://10.30.0.11:2380/"),
                service("no backslash at the end", "ExecStart=/bin/etcd\n --name kv1\n --data-dir=/data\n --debug"),
                service("two backslashes at the end", "ExecStart=/bin/etcd \\\\\n --name kv1 \\\\\n --data-dir /data"),
                service("the whole command is in quotes", "ExecStart=\"/bin/etcd --name kv1\""),
                service("does not load the unit", "WorkingDirectory=var/lib/etcd"),
                service("curly quotes", "Environment=“ETCD_NAME=kv1” “ETCD_INITIAL_CLUSTER_STATE=existing”"),
                service(
                        "nobody reaches it",
                        "ExecStart=/bin/etcd --listen-client-urls=http://localhost:2379"
                                + " --advertise-client-urls=http://10.30.0.12:2379"),
                service(
                        "--name and ETCD_NAME are both set",
                        "Environment=ETCD_NAME=kv2\n"
                                + "ExecStart=/bin/sh -c \"GOMAXPROCS=$(nproc) exec /bin/etcd --name=kv2\""),
                service("no spaces around the =", "Environment=\"ETCD_DATA_DIR = /data/etcd\""),
                service("write existing, in lowercase", "Environment=ETCD_INITIAL_CLUSTER_STATE=EXISTING"),
                service("write Environment=", "Environment:\"A=1\""),
                service(
                        "the data is lost when the container is removed",
                        "ExecStart=/bin/docker run -v /a:/a etcd --data-dir /data"),
                service("refuse to start with --enable-v2", "ExecStart=/bin/podman run etcd:v3.6.1 etcd --enable-v2"),
                arguments(
                        "the data is lost when the container is removed",
                        "[Container]\nImage=etcd\nExec=--data-dir /data"),
                arguments("refuse to start with --enable-v2", "[Container]\nImage=etcd:v3.6.1\nExec=--enable-v2"),
                arguments("deletes files", "[Container]\nImage=etcd\n[Service]\nExecStartPre=/bin/rm -r /data/member"),
                arguments("the data is lost when the container is removed", pod("--data-dir=/scratch")),
                arguments("refuse to start with --enable-v2", pod("--enable-v2, --data-dir=/data")),
                arguments("write --name=kv1", pod("--name kv1")),
                arguments("write data-dir", "name: kv1\ndata_dir: /data"),
                arguments("write one string, separated by commas", "listen-peer-urls: [http://10.30.0.11:2380]"),
                arguments("a line that begins with `export`", "export ETCD_NAME=kv1"),
                service(
                        "2379 is the port for clients",
                        "Environment=ETCD_LISTEN_PEER_URLS=http://10.30.0.11:2380"
                                + " ETCD_LISTEN_CLIENT_URLS=http://10.30.0.11:2379"
                                + " ETCD_ADVERTISE_CLIENT_URLS=http://10.30.0.11:2379"
                                + " ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.30.0.11:2379"),
                service(
                        "counts them as one member",
                        "Environment=ETCD_INITIAL_CLUSTER==http://10.30.0.11:2380,=http://10.30.0.12:2380"),
                arguments("removes all other members", "# x\rETCD_FORCE_NEW_CLUSTER=1\r"),
                arguments("write enabled", unitIn("variant: fcos\nversion: 1.5.0\nsystemd", "enable: true")),
                arguments("write dropins", unitIn("variant: fcos\nversion: 1.5.0\nsystemd", "drop-ins: []")),
                arguments("write drop-ins", unitIn("coreos", "dropins: []")),
                arguments(
                        "end in .conf", unitIn("systemd", "dropins: [{name: join, contents: \"[Service]\\nNice=1\"}]")),
                arguments("Butane knows no key etcd", "variant: flatcar\nversion: 1.0.0\netcd: {name: kv1}"),
                arguments(
                        "write one string",
                        "listen-client-urls: &urls http://10.30.0.11:2379\nadvertise-client-urls: [*urls]"),
                arguments(":2: a tab", "etcd:\n\tname: kv1"),
                arguments(":2: a no-break space", "etcd:\n\u00a0\u00a0name: kv1"),
                arguments(":1: a Markdown code fence", "```yaml\netcd:\n  name: kv1\n```"));
    }

    private static String unitIn(String top, String key) {
        return top + ": {units: [{name: etcd.service, " + key + "}]}";
    }

    @Test
    void a_member_that_never_started_may_be_listed_without_a_name() {
        assertThat(Folder.failures(
                        said("[Service]\nEnvironment=ETCD_NAME=kv1 ETCD_INITIAL_CLUSTER=" + LIST.replace("kv2", ""))))
                .isEmpty();
    }

    private static String pod(String flags) {
        return """
            kind: Pod
            spec:
              volumes: [{name: a, hostPath: {path: /var/lib/etcd}}, {name: b, emptyDir: {}}]
              containers:
              - name: etcd
                image: registry.k8s.io/etcd:3.6.1-0
                volumeMounts: [{name: a, mountPath: /data}, {name: b, mountPath: /scratch}]
                command: [etcd, %s]
            """.formatted(flags);
    }

    @Test
    void a_unit_as_podman_generates_it_has_no_mistake() {
        assertThat(said("""
            [Service]
            ExecStartPre=/bin/rm -f %t/%n.ctr-id
            ExecStartPre=/bin/sh -c "podman rm -f etcd || true"
            ExecStart=/usr/bin/podman run --cidfile=%t/%n.ctr-id --rm -d -v data:/data:Z etcd:v3.6.1 etcd --data-dir /data
            """)).isNotEmpty().allMatch(line -> line.startsWith("ok"));
    }

    @Test
    void flags_beside_a_configuration_file_are_named() {
        assertThat(said("[Service]\nExecStart=/bin/etcd --config-file /etc/etcd.yml --name kv1"))
                .anyMatch(line -> line.contains("reads /etc/etcd.yml alone, and ignores --name"));
    }

    @Test
    void a_flag_that_is_no_key_of_the_configuration_file_is_named() {
        var file = "name: kv1\ndata-dir: /data\n";

        assertThat(said(file + "client-crl-file: /crl.pem\npeer-cert-allowed-cn: kv\n"))
                .anyMatch(line -> line.contains("etcd ignores the key client-crl-file"))
                .anyMatch(line -> line.contains("write allowed-cn under peer-transport-security"));
        assertThat(said(file
                        + "experimental-initial-corrupt-check: true\n"
                        + "peer-transport-security:\n"
                        + "  allowed-cn: [kv]\n"
                        + "  auto-tls: true\n"))
                .noneMatch(line -> line.contains("the key"));
    }

    private static Arguments service(String words, String lines) {
        return arguments(words, "[Service]\nType=notify\n" + lines);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void a_mistake_is_named_once(String words, String text) {
        for (var saved : List.of(text, "\ufeff" + text.replace("\n", "\r\n"))) {
            assertThat(Folder.failures(said(saved))).singleElement().asString().contains(words);
        }
    }

    @Test
    void what_the_transpiler_fills_in_is_not_judged() {
        assertThat(Folder.failures(said("etcd:\n"
                        + "  name: \"{HOSTNAME}\"\n"
                        + "  listen_peer_urls: \"http://{PRIVATE_IPV4}:2380\"\n"
                        + "  initial_cluster: "
                        + LIST)))
                .isEmpty();
    }

    @Test
    void a_unit_and_the_environment_file_that_it_names_are_one_installation() {
        var folder = Folder.at(temporary);
        assertThat(said(UNIT)).anyMatch(line -> line.contains("its settings in /etc/etcd.env were not checked"));
        assertThat(Folder.failures(
                        folder.said(folder.write("etcd.service", UNIT), folder.write("etcd.env", VARIABLES))))
                .singleElement()
                .asString()
                .contains("--name and ETCD_NAME are both set");
    }

    private List<String> said(String text) {
        var folder = Folder.at(temporary);
        return folder.said(folder.write("etcd.service", text));
    }
}
