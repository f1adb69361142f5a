package dev.quorate.deploy.ansible;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AnsibleInventoryTest {
    @TempDir
    private Path folder;

    private final List<String> remarks = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"""
        [all]
        n1 ansible_host=192.0.2.9 ip='10.0.1.1'
        web
        [plane]
        n1 # first
        db[01:02]:2222
        [etcd:children]
        plane
        """, """
            all:
              hosts: {web: , n1: {ansible_host: 10.0.1.1, access_ip: }}
              children: {etcd_cluster: {hosts: {n1: , 'db[01:02]': }}, etcd_clients: {hosts: {web: }}}
            """, """
                masters:
                  hosts: &m
                    n1: {<<: {ip: 10.0.1.9}, ip: 10.0.1.1}
                    db[01:02]:
                etcd:
                  hosts: *m
                """, """
                    {
                    \t"_meta": {"hostvars": {"n1": {"ip": {"__ansible_unsafe": "10.0.1.1"}}}},
                    \t"etcd": {"hosts": ["n1", "db01", "db02"]}}
                    """, """
                        [etcd]
                        n1 ansible_host="{{ net }}.{{ last | default(1) }}"
                        db0[1:2] ansible_host={{inventory_hostname}}
                        [all:vars]
                        net='10.0.1' # lab
                        """})
    void an_inventory_gives_the_hosts_of_etcd_however_it_was_saved(String text) throws IOException, InventoryException {
        var file = folder.resolve("hosts");
        for (var saved : List.of(text, "\ufeff" + text.replace("\n", "\r\n"))) {
            assertThat(addresses(Files.writeString(file, saved))).containsExactly("10.0.1.1", "db01", "db02");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "ISO-8859-1"})
    void an_inventory_in_another_encoding_is_refused_with_its_name(Charset charset) throws IOException {
        var text = charset.name().equals("UTF-16LE") ? "[etcd]\nn1" : "# Z\u00fcrich\n[etcd]\nn1";
        var file = Files.write(folder.resolve("hosts"), text.getBytes(charset));

        assertThatThrownBy(() -> addresses(file)).hasMessage(file + " is not UTF-8 text. Save it as UTF-8.");
    }

    static Stream<Arguments> refusals() {
        var doubling = IntStream.range(1, 40)
                .mapToObj(
                        at -> "g" + at + ": &g" + at + " {children: {a: *g" + (at - 1) + ", b: *g" + (at - 1) + "}}\n")
                .collect(Collectors.joining("", "g0: &g0 {}\n", ""));
        return Stream.of(
                arguments("(etcd_staging, etcd_prod)", "[etcd_staging]\ns1\n[etcd_prod]\np1"),
                arguments(
                        "ansible_host of n1: it needs net, which is not set", "[etcd]\nn1 ansible_host='{{ net }}.11'"),
                arguments(
                        "a Jinja filter, lookup or operator",
                        "[etcd]\nn1 ansible_host=\"{{ lookup('env', 's3cret') }}\""),
                arguments("only a running Ansible knows", "[etcd]\nn1 ip='{{ ansible_eth0.ipv4.address }}'"),
                arguments("refers to itself", "[etcd]\nn1 ansible_host={{a}} a={{b}}{{b}} b={{a}}"),
                arguments("is encrypted", "etcd:\n  hosts:\n    n1:\n      ansible_host: !vault |\n        s3cret"),
                arguments("is part of the value", "[etcd]\nn1\n[etcd:vars]\nansible_host=10.0.1.1 # s3cret"),
                arguments("hosts:2: a word after the host", "[etcd]\nn1 ansible_password=my s3cret"),
                arguments("hosts:2: there is no group mastres", "[etcd:children]\nmastres\n[masters]\nn1"),
                arguments("is its own child", "[etcd]\nn1\n[etcd:children]\na\n[a:children]\netcd"),
                arguments("no valid range", "[etcd]\nn[1-3]"),
                arguments("more than 100000 hosts", "[etcd]\nn[1:999][1:999][1:999]"),
                arguments("more than a million", doubling),
                arguments("not valid YAML", "etcd: &a {children: {b: *a}}"),
                arguments("hosts:2: a tab", "etcd:\n\thosts: {n1: }"),
                arguments("--list", "plugin: amazon.aws.aws_ec2"),
                arguments("has no host", ""));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void a_refusal_names_its_cause_and_no_value(String cause, String text) {
        assertThatThrownBy(() -> addresses(write("hosts", text)))
                .isInstanceOf(InventoryException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void a_fact_gives_way_to_the_address_of_the_login_with_a_word() throws IOException, InventoryException {
        assertThat(addresses(write("hosts", "[etcd]\nn1 ip={{ansible_eth0.ipv4.address}} ansible_host=10.0.1.1")))
                .containsExactly("10.0.1.1");
        assertThat(remarks).singleElement().asString().contains("ip of n1");
    }

    @Test
    void a_folder_is_read_without_running_or_decrypting_anything() throws IOException, InventoryException {
        write("inventory.ini", "[etcd]\nn1");
        write("group_vars/all/vault.yml", "$ANSIBLE_VAULT;1.1;AES256\n6162");
        write("host_vars/n1.yml", "ansible_host: 10.0.1.1");
        var ran = folder.resolve("ran");
        assertThat(write("cloud", "#!/bin/sh\ntouch " + ran).toFile().setExecutable(true))
                .isTrue();

        assertThat(addresses(folder)).containsExactly("10.0.1.1");
        assertThat(AnsibleInventory.read(folder, 20).unread())
                .satisfiesExactly(
                        why -> assertThat(why).contains("cloud is a program"),
                        why -> assertThat(why).contains("vault.yml is encrypted"));
        assertThat(ran).doesNotExist();
    }

    @Test
    void ssh_gets_who_logs_in_and_by_which_way_and_nothing_that_runs_or_writes()
            throws IOException, InventoryException {
        var host = AnsibleInventory.read(write("hosts", """
            [etcd]
            n1:2222 ansible_user="{{ lookup('env', 'USER') }}"
            [etcd:vars]
            ansible_ssh_common_args='-J me@gate -E log -F other.cfg -o "KnownHostsCommand=/bin/id" -oProxyCommand="ssh -W %h:%p gate"'
            """), 20).hosts().getFirst();

        assertThat(host.sshOptions(false, remarks::add))
                .containsExactly("-oPort=2222", "-oProxyJump=me@gate", "-oProxyCommand=ssh -W %h:%p gate");
        assertThat(remarks).singleElement().asString().contains("other.cfg");
        assertThatThrownBy(() -> host.sshOptions(true, remarks::add)).hasMessageContaining("--ssh-user");
    }

    private List<String> addresses(Path source) throws InventoryException {
        var addresses = new ArrayList<String>();
        for (var host : AnsibleInventory.read(source, 20).hosts()) {
            addresses.add(host.etcdAddress(remarks::add).value());
        }
        return addresses;
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(Objects.requireNonNull(folder.resolve(name).getParent()));
        return Files.writeString(folder.resolve(name), text);
    }
}
