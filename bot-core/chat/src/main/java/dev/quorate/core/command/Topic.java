package dev.quorate.core.command;

import java.util.Optional;
import java.util.stream.Stream;

/// What `explain` is asked about. The situation chooses the source of the answer: the open plan, the advised repair,
/// or the last incident.
public enum Topic {
    /// The whole diagnosis, which every complaint gets.
    STATE("diagnosis", "what is wrong, with the evidence"),
    URGENCY("state", "whether etcd works, and whether a repair can wait"),
    RESOURCES("resources", "the disk and the memory of the hosts"),
    CAUSE("cause", "why it broke, and when"),
    HISTORY("actions", "who has done what"),
    PLAN("", "a plan or an incident in short"),
    STEPS("steps", "what the plan does, in order"),
    HOSTS("hosts", "which hosts the plan changes"),
    CLIENTS("clients", "what PostgreSQL, Kubernetes and other clients notice"),
    DATA("data", "whether data is lost, and what is saved first"),
    RISK("risk", "the worst that can happen"),
    UNDO("undo", "what can be rolled back"),
    OLD_DATA("leftovers", "the old data, and what is left to do"),
    DURATION("time", "how long it takes"),
    APPROVAL("approval", "who can approve the plan, how, and until when"),
    COMMANDS("commands", "how to run the plan by hand"),
    /// A restore need not be the plan that is open or advised.
    RESTORE("restore", "what a restore would cost"),
    ALL("all", "the whole explanation");

    private final String word;
    private final String summary;

    Topic(String word, String summary) {
        this.word = word;
        this.summary = summary;
    }

    static Optional<Topic> find(String word) {
        return Stream.of(values()).filter(topic -> topic.word.equals(word)).findFirst();
    }

    /// Such as `explain risk`.
    public String command() {
        return ("explain " + word).strip();
    }

    String summary() {
        return summary;
    }

    /// Whether an open plan answers it.
    public boolean isAnsweredByPlan() {
        return this != STATE && this != URGENCY && this != RESOURCES && this != CAUSE;
    }

    /// Whether it asks for something that a fault can do as well as a plan.
    public boolean isAboutEffects() {
        return this == DATA || this == CLIENTS;
    }
}
