package dev.quorate.deploy;

import dev.quorate.core.network.JavaProxyDefaults;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.wiring.SystemResolver;

/// The entry point of `quorate`.
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        SystemResolver.keepStaleAddresses();
        JavaProxyDefaults.overrideJvmDefaults();
        System.exit(new Cli(System.out, System.err).run(arguments));
    }
}
