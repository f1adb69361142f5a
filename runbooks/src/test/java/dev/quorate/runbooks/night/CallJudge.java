package dev.quorate.runbooks.night;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Holds the watch's calls against what clients really get. Time counts only while the bot can run.
final class CallJudge {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /// The watch may not see a quorum that is back for less.
    private static final Duration RESPITE = Duration.ofSeconds(11);

    private final List<String> violations = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Harm outage = new Harm("a lost quorum");
    private final Harm loss = new Harm("a loss of data");
    private Writes missing = Writes.NONE;
    private Writes givenUp = Writes.NONE;

    /// The writes from before an approved recovery or restore, while its run is open.
    private Writes atStake = Writes.NONE;

    private Duration served = Duration.ZERO;
    private boolean hasQuorum = true;
    private boolean isHealthy = true;
    private boolean isRebuilding;
    private boolean isAfterFault;
    private boolean hadQuorumAtFault;
    private boolean isDisturbed;

    private final class Harm {
        private final String name;
        private Duration lasted = Duration.ZERO;
        private boolean isSettled;

        Harm(String name) {
            this.name = name;
        }

        void reset() {
            lasted = Duration.ZERO;
            isSettled = false;
        }

        void lasts(Duration time) {
            lasted = lasted.plus(time);
            if (!isSettled && lasted.compareTo(LIMIT) >= 0) {
                isSettled = true;
                violations.add("nobody was called for " + name);
            }
        }

        void called() {
            if (!isSettled) {
                events.add("called: " + name);
            }
            isSettled = true;
        }
    }

    /// The cards of a recovery and a restore announce an outage and a loss. [Judge] checks which writes that covers.
    void noteRebuilding(boolean isAtWork) {
        isRebuilding = isAtWork;
        // A fault without a quorum may only have started the restored members early.
        isAfterFault &= hadQuorumAtFault;
    }

    /// A playbook may start the members of a paused restore. Until that run ends, its card explains what they lack.
    void noteOpenRebuild(Writes earlier) {
        atStake = earlier;
    }

    /// Until the bot acts again, no card explains what changes.
    void noteFault() {
        isAfterFault = true;
        hadQuorumAtFault = hasQuorum;
        isDisturbed = true;
    }

    void noteAct() {
        isAfterFault = false;
    }

    /// `lacking`: the acknowledged writes that the cluster does not serve; empty without a quorum.
    void see(Optional<Writes> lacking, boolean isWhole) {
        hasQuorum = lacking.isPresent();
        lacking.ifPresent(now -> {
            if (isRebuilding && !isAfterFault) {
                givenUp = givenUp.plus(now);
            }
            if (!now.minus(givenUp).minus(missing).isEmpty()) {
                loss.reset();
            }
            missing = now.minus(givenUp);
        });
        isHealthy = isWhole && missing.isEmpty();
    }

    private boolean isOutageAnnounced() {
        return isRebuilding && !(isAfterFault && hadQuorumAtFault);
    }

    void pass(Duration time) {
        served = hasQuorum ? served.plus(time) : Duration.ZERO;
        if (served.compareTo(RESPITE) >= 0) {
            outage.reset();
        }
        if (!hasQuorum && !isOutageAnnounced()) {
            outage.lasts(time);
        }
        if (hasQuorum && !missing.minus(atStake).isEmpty()) {
            loss.lasts(time);
        }
    }

    /// `isPlanAtWork`: before the night's first fault, such a plan is part of a healthy stretch.
    void noteCall(String headline, boolean isPlanAtWork) {
        if (isHealthy || (isPlanAtWork && !isDisturbed)) {
            violations.add("people were called for nothing: " + headline);
        }
        if (!hasQuorum) {
            outage.called();
        } else if (!missing.isEmpty()) {
            loss.called();
        }
    }

    /// The watch has ended an incident, and calls the cluster healthy.
    void noteAllClear() {
        if (hasQuorum && !missing.isEmpty() && loss.isSettled) {
            violations.add("the watch declared a loss over while the writes " + missing + " are still missing");
        }
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    List<String> events() {
        return List.copyOf(events);
    }
}
