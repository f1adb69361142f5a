package dev.quorate.core.shell;

import dev.quorate.core.assessment.safety.Arithmetic.Seat;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.Optional;

/// How a [PlanScript] reaches the members: hosts that the bot has seen, hosts with blanks, or pods. The order of the
/// steps and all calls to etcd are the script's own.
public interface MemberShell {

    enum Outcome {

        /// The commands are added. A step that needs none is not printed.
        ADDED,
        /// The commands are added, but the step's check would not fit their result.
        UNCHECKED,
        /// Only Quorate can do it, and the plan works without it.
        SKIPPED,
        /// There can be no script.
        IMPOSSIBLE
    }

    Outcome addAction(Step step, Action.OnHost action, ScriptLines script);

    /// Adds what must come before the step's call to etcd. Returns false if the script is to leave that step out.
    default boolean prepareCall(Step step, ScriptLines script) {
        return true;
    }

    /// Adds what waits for the check after a step. Returns false to leave that to [CheckCommands]. `via` serves then.
    default boolean addWait(Check check, Url via, ScriptLines script) {
        return false;
    }

    /// Returns a command that prints the revision in the files of a stopped member, if the script can read that.
    default Optional<String> readRevision(Address member) {
        return Optional.empty();
    }

    /// Defines the functions that the commands use. One is `call`, which runs etcdctl with its arguments. The first of
    /// those is the flag for one of these endpoints.
    void define(List<Url> endpoints, ScriptLines script);

    default String nameOf(Address member) {
        return member.value();
    }

    default String titleOf(Step step) {
        return step.title();
    }

    /// Returns where a member answers that does not answer now, if its address does not tell.
    default Optional<Url> findEndpoint(Seat seat) {
        return Optional.empty();
    }
}
