package dev.quorate.core.rehearsal;

import java.time.Duration;

/// Replays a change log entry on a cluster. Looks between two lines may have made the cluster settle; settling once
/// before each line has the same effect.
final class ChangeLogReplay {
    static final String FAULT = "fault";
    static final String ADDED = "added";
    static final String ALARM = "alarm";
    static final String MISHAP = "mishap";
    static final String CALL = "call";
    static final String ACT = "act";
    static final String LEFT = "left";
    static final String SWAPPED = "swapped";
    static final String BACK = "back";
    static final String WRITTEN = "written";

    private ChangeLogReplay() {}

    static void apply(ChangeLogEntry line, SimulatedCluster cluster) {
        cluster.settle();
        var words = line.words();
        switch (line.what()) {
            case FAULT -> cluster.inject(Fault.valueOf(words.getFirst()), Integer.parseInt(words.get(1)));
            case ADDED -> cluster.addExternally(ChangeLogCodec.url(words.getFirst()));
            case ALARM -> cluster.raise(ChangeLogCodec.alarm(words));
            case MISHAP -> cluster.inject(SimulatedCluster.Failure.valueOf(words.getFirst()));
            case CALL -> cluster.call(ChangeLogCodec.call(words), ChangeLogCodec.url(words.getFirst()), Duration.ZERO);
            case ACT -> cluster.act(ChangeLogCodec.act(words), Duration.ZERO);
            case LEFT -> cluster.leave(Integer.parseInt(words.getFirst()), words.get(1), words.get(2));
            case SWAPPED -> cluster.swapDisk(Integer.parseInt(words.getFirst()), ChangeLogCodec.member(words.get(1)));
            case WRITTEN -> cluster.write();
            case BACK ->
                cluster.comeBackAt(
                        Long.parseLong(words.getFirst()),
                        words.subList(1, words.size()).stream()
                                .map(Integer::valueOf)
                                .toList());
            default -> throw new IllegalArgumentException("the diary tells of an unknown " + line.what());
        }
    }
}
