package dev.quorate.runbooks.night;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads what an answer about pods tells a person to do.
final class PodInstructions {

    private static final Pattern CHOICE = Pattern.compile("(?s)([^.?\\n]*)\\?.*?If so: (.*)If not: (.*)");

    /// The simulated volumes are local.
    private static final Pattern IF_NOT_LOCAL = Pattern.compile("(?s)the volume is not local.*?echo Done \\)");

    /// A command of kubectl stands in backticks, on a line of its own, or in a block that is pasted as a whole.
    private static final Pattern ANY =
            Pattern.compile("(?m)(?:`|^ +)(?<command>(?:(?:replace|remove|promote|restart|start) members? |restart"
                    + " members|free space|move leader to |(?:recover|restore) cluster from |accept data"
                    + " loss|(?:abort|retry|resume) )(?:[^`A-Z\\n"
                    + "]|(?<=\\d)[TZ])*)(?:`|$)|(?<block>(?s:\\( set -eo pipefail.*?echo Done \\)))|(?:`|^"
                    + " +)(?<line>kubectl -n store (?:delete|patch|rollout|exec) [^`\\n"
                    + "]*)|(?:kubelet of|[Bb]ring back|[Bb]ring) (?:the node )?node-(?<node>\\d)");

    private PodInstructions() {}

    /// Returns the work by hand up to the first command, and that command. The operator waits
    /// for an API server that is away, and until Kubernetes has noticed a lost node.
    static List<Instruction> in(String answer, boolean areNodesComingBack) {
        if (answer.contains("Check that kubectl shows the pod.") || answer.contains("needs about a minute to notice")) {
            return List.of();
        }
        var choice = CHOICE.matcher(answer);
        var text = choice.find()
                ? answer.substring(0, choice.start())
                        + choice.group(isTrue(choice.group(1), areNodesComingBack) ? 2 : 3)
                : answer;
        var found = ANY.matcher(IF_NOT_LOCAL.matcher(text).replaceAll(""));
        var all = new ArrayList<Instruction>();
        while ((all.isEmpty() || !(all.getLast() instanceof Instruction.Type)) && found.find()) {
            all.add(read(found));
        }
        return all;
    }

    /// The operator has no backup and no earlier volume, and says yes to whatever else is not about a node.
    private static boolean isTrue(String question, boolean areNodesComingBack) {
        return question.contains("node")
                ? areNodesComingBack
                : !question.contains("backup of your own") && !question.contains("kubectl get pv/");
    }

    private static Instruction read(Matcher found) {
        if (found.group("command") != null) {
            return new Instruction.Type(found.group("command"));
        }
        return found.group("node") != null
                ? new Instruction.BringBack(List.of(Integer.parseInt(found.group("node")) + 1))
                : new Instruction.Shell(0, found.group(found.group("block") != null ? "block" : "line"));
    }
}
