package dev.quorate.deploy.config;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// The recipients of the audit record's checkpoint at the end of each run.
///
/// - `syslog`: receives it over UDP; the address is not resolved yet
public record WitnessSettings(List<String> rooms, Optional<InetSocketAddress> syslog) {
    static final WitnessSettings NOBODY = new WitnessSettings(List.of(), Optional.empty());

    public WitnessSettings {
        rooms = List.copyOf(rooms);
    }
}
