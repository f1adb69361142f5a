package dev.quorate.core.rehearsal;

import java.util.Optional;

/// Something that happens to a host or its etcd without any action of ours.
enum Fault {
    KILL,
    WIPE,
    FREEZE,
    THAW,
    REVIVE,
    UNREACHABLE,
    FILL_DISK,
    REBOOT,
    BREAK,
    MEND,
    POWER_OFF,
    POWER_ON,
    CORRUPT,
    HEAL,
    UNMOUNT,
    GIVE_TO_ROOT;

    private static final long NEARLY_NOTHING = 4096;

    void inject(SimulatedHost host) {
        switch (this) {
            case KILL -> {
                host.halt();
                host.wanted = false;
            }
            case WIPE -> {
                host.halt();
                host.data = Optional.empty();
                host.corrupt = false;
            }
            case FREEZE -> host.frozen = true;
            case THAW -> host.frozen = false;
            case REVIVE -> host.wanted = !host.masked;
            case UNREACHABLE -> host.reachable = false;
            case FILL_DISK -> host.freeBytes = NEARLY_NOTHING;
            case REBOOT -> host.reboot();
            case BREAK -> host.broken = true;
            case MEND -> host.broken = false;
            case POWER_OFF -> {
                KILL.inject(host);
                host.reachable = false;
            }
            case CORRUPT -> host.corrupt = true;
            case HEAL -> host.corrupt = false;
            case UNMOUNT -> {
                host.halt();
                host.mounted = false;
            }
            case GIVE_TO_ROOT -> {
                host.halt();
                host.owner = "root";
            }
            case POWER_ON -> {
                host.reachable = true;
                host.reboot();
            }
        }
    }
}
