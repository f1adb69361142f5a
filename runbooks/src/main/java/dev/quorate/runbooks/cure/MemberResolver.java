package dev.quorate.runbooks.cure;

import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.steps.PlanContext;

/// Finds the member that X names. A host also names the member whose data it holds, which the list may have at
/// another address.

final class MemberResolver {

    private MemberResolver() {}

    static Target.Meaning resolve(PlanContext now) {
        var target = now.ask().target("X");
        var listed = target.in(now.health(), now.hostNames());
        if (listed instanceof Target.One) {
            return listed;
        }
        return now.health().members().stream()
                .flatMap(member -> Whereabouts.of(now.seen(), now.health().id(), member).stream())
                .filter(found -> found.host().value().equalsIgnoreCase(target.word())
                        || target.word().equalsIgnoreCase(now.hostNames().get(found.host())))
                .findFirst()
                .<Target.Meaning>map(found -> new Target.One(found.member()))
                .orElse(listed);
    }
}
