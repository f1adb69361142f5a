package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.detect.facts.Formats;
import dev.quorate.core.finding.Cure;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The commands that restore a snapshot in one pod, as a cluster of one with a new id. The file is sent and restored
/// beside the present data before any pod is held, so that a wrong file or a missing tool costs no outage.
///
/// - `pods`: all of them, in the order in which they are held
record RestoreScript(ObservedPod first, List<ObservedPod> pods, Snapshot snapshot) {
    /// For writes that nobody saw, for each week since the snapshot: 1,650 a second.
    private static final long WEEKLY_MARGIN = 1_000_000_000;

    Cure toCure() {
        var pod = first.name();
        var script = new RebuildScript(first, pods);
        var running = pods.stream().filter(PodRebuild::canRun).toList();
        var file = script.name("snapshot.quorate-") + ".db";
        var restored = script.name("restored.quorate-");
        var tool = script.name("restore-");
        var state = "'.status.ephemeralContainerStatuses[] | select(.name == \"" + tool + "\").state.terminated";
        script.add(
                        "file=" + Formats.quoteForShell(snapshot.path()),
                        "[ -r \"$file\" ] || file=./${file##*/}",
                        "[ -r \"$file\" ] || { echo \"Copy $file from the machine of the bot to here.\"; exit 1; }")
                .addShells(running)
                .requireRoom(Long.toString(2 * snapshot.bytes() / 1024))
                // containerd ends the input when the output is closed, as by a shell whose last command redirects it.
                .add("q_sh " + pod + " 'cat >" + file + "; sync' -i <\"$file\"")
                .require(
                        "echo \"" + snapshot.sha256() + "  " + file + "\" | sha256sum -c",
                        "This is not the snapshot that the bot has verified.")
                .add(
                        "q_beside " + pod + " '.name = \"" + tool + "\" | .args = null | .command = "
                                + describeRestore(file, restored, tool) + "'",
                        "q_retry q_pod " + pod + " " + state + "'",
                        "q_pod " + pod + " " + state + ".exitCode == 0' >/dev/null || { q_kubectl logs " + pod + " -c "
                                + tool + "; exit 1; }")
                .holdAll();
        running.forEach(one -> script.add(
                "q_sh " + one.name() + " '[ ! -e member ] || mv member " + script.name("member.quorate-") + "; sync'"));
        return script.add("q_sh " + pod + " 'mv " + restored + "/member member; rmdir " + restored + "; sync'")
                .release(
                        "These commands hold every pod, rename its data, and restore the snapshot in " + pod
                                + " as the only member. They raise the revision to "
                                + (snapshot.revision() + findBump())
                                + ", so that clients that watch keys notice the restore. They read " + snapshot.path()
                                + " on my machine. To run them elsewhere, copy that file into your current directory.",
                        "The cluster has a new id. Ask the bot \"accept data loss\", and have that approved. Then ask"
                                + " \"replace member\" for each held pod, one at a time.");
    }

    /// The token gives the cluster an id that no old data has.
    private String describeRestore(String file, String restored, String token) {
        var data = first.dataDirectory();
        var name = first.memberName();
        var url = PodRebuild.findPeerUrl(first).orElseThrow();
        return Stream.of(
                        "etcdutl",
                        "snapshot",
                        "restore",
                        data + "/" + file,
                        "--data-dir=" + data + "/" + restored,
                        "--name=" + name,
                        "--initial-cluster=" + name + "=" + url,
                        "--initial-advertise-peer-urls=" + url,
                        "--initial-cluster-token=" + token,
                        "--bump-revision=" + findBump(),
                        "--mark-compacted")
                .collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }

    /// Goes beyond every revision that a client can have seen. One that meets a lower revision misses all changes.
    private long findBump() {
        var seen = first.seen();
        var weeks = Math.max(0, Duration.between(snapshot.at(), seen.at()).toDays() / 7);
        long highest = Stream.concat(
                        seen.catalog().all().stream().map(Snapshot::revision),
                        seen.answered().stream().map(view -> view.status().revision()))
                .reduce(seen.lineage().reached(), Math::max);
        return highest - snapshot.revision() + (weeks + 1) * WEEKLY_MARGIN;
    }
}
