package dev.quorate.deploy.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.deploy.ansible.AnsibleInventory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real `ssh -G` reads each configuration. Nothing connects.
@Tag("programs")
final class SshRouteFinderTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ProxyJump hop@gate:2200",
                "ProxyJump ssh://hop@gate:2200",
                "ProxyCommand ssh -q -W %h:%p -p 2200 hop@gate",
                "ProxyCommand /usr/bin/ssh gate -l hop -p2200 -W [%h]:%p"
            })
    void a_jump_host_is_found_however_it_is_written(String line) throws Exception {
        var route = route("Host 10.0.1.*\n  " + line + "\nHost gate\n  HostName gate.example\n");
        assertThat(hops(route)).containsExactly("hop@gate.example:2200");
        assertThat(said.size()).isZero();
    }

    @Test
    void jump_hosts_come_in_their_order_also_if_one_has_its_own() throws Exception {
        var route = route("User me\nHost 10.0.1.*\n  ProxyJump second,third\nHost second\n  ProxyJump first\n");
        assertThat(hops(route)).containsExactly("me@first:22", "me@second:22", "me@third:22");
        assertThat(grantFor(route)).endsWith("""
            on_host member '' ssh://me@10.0.1.1:22
            on_host jump second:22 ssh://me@first:22
            on_host jump third:22 ssh://me@second:22
            on_host jump 10.0.1.1:22 -oProxyJump=second ssh://me@third:22
            """);
    }

    @Test
    void another_proxy_command_is_named_and_left_out_of_the_grant() throws Exception {
        var route = route("ProxyCommand tsh proxy ssh %r@%h:%p\n");
        assertThat(route.jump()).isEmpty();
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("cannot use the ProxyCommand of 10.0.1.1");
        assertThat(grantFor(route)).contains("on_host member '' -oProxyCommand=none ssh://");
    }

    @Test
    void a_loop_of_jump_hosts_is_refused() {
        assertThatThrownBy(() -> route("Host 10.0.1.* b\n  ProxyJump a\nHost a\n  ProxyJump b\n"))
                .hasMessageContaining("a loop");
    }

    @Test
    void named_jump_hosts_replace_those_of_the_ssh_config() throws Exception {
        var routes = routes("User me\nHost 10.0.1.*\n  ProxyJump other\n");
        routes.useJumpHosts("first,hop@second:2200");

        assertThat(hops(routes.findRoute(new Address("10.0.1.1")))).containsExactly("me@first:22", "hop@second:2200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-oProxyCommand=id", "a b,gate", "gate,"})
    void a_jump_host_that_is_no_host_is_refused(String typed) {
        assertThatThrownBy(() -> routes("").useJumpHosts(typed)).hasMessageContaining("--jump takes");
    }

    static String grantFor(SshRoute route) throws IOException {
        return new AccessScripts("KEY", Optional.empty(), List.of(), Optional.empty(), List.of(route)).renderGrant();
    }

    private SshRoute route(String config) throws IOException, SetupException, InterruptedException {
        return routes(config).findRoute(new Address("10.0.1.1"));
    }

    private SshRouteFinder routes(String config) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(".ssh")).resolve("config"), config);
        var dialog =
                new SetupDialog(new PrintStream(said, true, StandardCharsets.UTF_8), Optional.empty(), _ -> () -> {});
        var ssh = new OpenSsh(Map.of("HOME", home.toString()));
        return new SshRouteFinder(ssh, new InventoryImporter(AnsibleInventory.NONE, dialog), Optional.empty(), dialog);
    }

    private static List<String> hops(SshRoute route) {
        return route.jumps().stream()
                .map(jump -> jump.login().user() + "@" + jump.hostAndPort())
                .toList();
    }
}
