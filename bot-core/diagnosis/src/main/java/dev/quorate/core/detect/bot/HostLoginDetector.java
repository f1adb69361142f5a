package dev.quorate.core.detect.bot;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.Cure;
import java.util.ArrayList;
import java.util.List;

/// A member is up, but the bot cannot log in on its host. It could neither explain nor repair a fault there.

public final class HostLoginDetector implements Detector {
    static final Code HOST_NOT_CHECKED = new Code("host-not-checked", Layer.BOT, Severity.NOTE);

    @Override
    public List<Finding> in(ClusterState seen) {
        var found = new ArrayList<Finding>();
        for (var host : seen.hosts()) {
            if (host instanceof HostView.Unreached gone
                    && gone.obstacle() != HostView.Obstacle.NOT_CONFIGURED
                    && gone.obstacle() != HostView.Obstacle.JUMP_HOST
                    && gone.obstacle() != HostView.Obstacle.KUBERNETES_API
                    && AbsentHostCures.isAnswering(gone.address(), seen)) {
                var summary = "I could not check the host " + gone.address() + ": " + gone.why() + ".";
                found.add(HOST_NOT_CHECKED.on(gone.address(), summary).curedBy(new Cure.ByHand(gone.instead())));
            }
        }
        return found;
    }
}
