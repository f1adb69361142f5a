package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Ends a restore test before the bot's cgroup runs out of memory, because Kubernetes would then kill the whole
/// container. The page cache does not count: a restore always fills it, and the kernel takes it back.
record CgroupMemoryGuard(List<Limit> limits) implements Cancellation {
    /// The reserve must cover what etcd allocates between two checks.
    private static final long MIN_RESERVE_BYTES = 48L << 20;

    private static final long MAX_RESERVE_BYTES = 512L << 20;
    private static final Set<String> V1_USAGE_KEYS = Set.of("total_rss", "total_shmem");
    private static final Set<String> V2_USAGE_KEYS =
            Set.of("anon", "shmem", "slab_unreclaimable", "kernel_stack", "pagetables", "sock");

    record Limit(long bytes, Path stat, Set<String> unreclaimable) {}

    /// Finds the limits of this process's cgroup and of those above it. `root` holds `proc` and `sys`.
    static CgroupMemoryGuard readLimits(Path root) {
        var limits = new ArrayList<Limit>();
        for (var line : readLines(root.resolve("proc/self/cgroup"))) {
            var fields = line.split(":", 3);
            var isV2 = line.startsWith("0::");
            if (fields.length == 3 && (isV2 || fields[1].equals("memory"))) {
                var mount = root.resolve("sys/fs/cgroup").resolve(fields[1]);
                var unreclaimable = isV2 ? V2_USAGE_KEYS : V1_USAGE_KEYS;
                // A container may be told the host's path, and see its own cgroup at the top.
                for (var group = Path.of(mount + fields[2]).normalize();
                        group != null && group.startsWith(mount);
                        group = group.getParent()) {
                    for (var limit : readLines(group.resolve(isV2 ? "memory.max" : "memory.limit_in_bytes"))) {
                        // No limit is `max`, or a number of 19 digits.
                        if (limit.matches("\\d{1,18}")) {
                            limits.add(new Limit(Long.parseLong(limit), group.resolve("memory.stat"), unreclaimable));
                        }
                    }
                }
            }
        }
        return new CgroupMemoryGuard(List.copyOf(limits));
    }

    @Override
    public void throwIfCanceled() throws RestoreTester.OutOfMemory {
        for (var limit : limits) {
            var used = readLines(limit.stat()).stream()
                    .map(line -> line.split(" ", 2))
                    .filter(fields -> limit.unreclaimable().contains(fields[0]))
                    .mapToLong(fields -> Long.parseLong(fields[1]))
                    .sum();
            if (used > limit.bytes() - Math.clamp(limit.bytes() / 8, MIN_RESERVE_BYTES, MAX_RESERVE_BYTES)) {
                throw new RestoreTester.OutOfMemory("I stopped the restore test at " + Amounts.bytes(used)
                        + ", close to my memory limit of " + Amounts.bytes(limit.bytes()));
            }
        }
    }

    /// Where cgroups cannot be read, the kernel's OOM killer is the only guard.
    private static List<String> readLines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }
}
