package dev.quorate.deploy.cli;

import dev.quorate.deploy.cli.io.Arguments;
import dev.quorate.deploy.cli.io.Option;
import dev.quorate.deploy.setup.ConnectionOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The options that say how to reach a cluster without a configuration. They follow etcdctl's.
final class EtcdOptions {
    private static final Option<String> ENDPOINTS = Option.text(
            "--endpoints", "URLS", "Client URLs, separated by commas. Default: ETCDCTL_ENDPOINTS, or this machine.");
    static final Option<Path> INVENTORY = Option.file(
            "--inventory", "An Ansible inventory, file or folder, with a group whose name contains \"etcd\".");
    private static final Option<Path> CERTS =
            Option.file("--certs", "A folder with kubeadm's certificates, such as /etc/kubernetes/pki/etcd.");
    private static final Option<Path> CACERT =
            Option.file("--cacert", "The CA that signed etcd's certificates. Default: ETCDCTL_CACERT.");
    private static final Option<Path> CERT = Option.file("--cert", "The client certificate. Default: ETCDCTL_CERT.");
    private static final Option<Path> KEY =
            Option.file("--key", "The key of the client certificate. Default: ETCDCTL_KEY.");
    private static final Option<String> USER =
            Option.text("--user", "USER", "An etcd user with the role root. Default: ETCDCTL_USER.");
    private static final Option<Path> PASSWORD_FILE =
            Option.file("--password-file", "A file with that user's password. Default: ETCDCTL_PASSWORD.");

    static final List<Option<?>> ALL = Stream.concat(
                    Stream.<Option<?>>of(ENDPOINTS, INVENTORY, CERTS, CACERT, CERT, KEY, USER, PASSWORD_FILE),
                    StatefulSetFlags.ALL.stream())
            .toList();

    private EtcdOptions() {}

    static ConnectionOptions parse(Arguments given) {
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.STATEFULSET, List.of(ENDPOINTS, INVENTORY));
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.TLS_SECRET, List.of(CERTS, CACERT, CERT, KEY));
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.CA_SECRET, List.of(CERTS, CACERT, CERT, KEY));
        StatefulSetFlags.refuseTogether(given, StatefulSetFlags.PASSWORD_SECRET, List.of(PASSWORD_FILE));
        return new ConnectionOptions(
                given.get(ENDPOINTS),
                given.get(INVENTORY),
                given.get(CERTS),
                given.get(CACERT),
                given.get(CERT),
                given.get(KEY),
                given.get(USER),
                given.get(PASSWORD_FILE),
                StatefulSetFlags.parse(given, given.get(USER)));
    }
}
