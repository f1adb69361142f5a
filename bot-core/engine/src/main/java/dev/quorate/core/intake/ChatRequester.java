package dev.quorate.core.intake;

import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.planning.Requester;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.runner.RunQueue;
import java.util.List;
import java.util.Optional;

/// A request for a plan that has arrived in a room.
record ChatRequester(
        PlanRequestHandler handler,
        IncomingMessage incoming,
        ParsedCommand.PlanRequest command,
        Optional<Person> person,
        RunQueue queue)
        implements Requester {

    @Override
    public String text() {
        return incoming.text();
    }

    @Override
    public ClusterReader cluster() {
        return queue.cluster();
    }

    /// Tells a script nothing, because it takes the first answer for the last.
    @Override
    public void tellProgress(String text) {
        if (!handler.notifier().isLive(incoming.place())) {
            handler.notifier().answerInRoom(incoming, text);
        }
    }

    @Override
    public void tellOfWait(String text) {
        handler.questions().tellOfWait(incoming, text);
    }

    /// If the cluster is free, this also begins to poll its lost hosts, so that the run need not wait for them.
    @Override
    public Optional<Refusal> refuseIfBusy(ClusterState seen) throws InterruptedException {
        handler.duplicates().compareWithOthers(queue, Fingerprint.of(seen));
        var busy = handler.duplicates().whyBusy(queue, Fingerprint.of(seen));
        if (busy.isEmpty()) {
            queue.pollLostHosts(seen);
        }
        return busy;
    }

    @Override
    public Planned requireApprovers(Plan plan) {
        var speakers = ApproverShortage.Speakers.of(queue.inventory(), handler.people(), handler.notifier());
        return ApproverShortage.find(handler.policy().ruleFor(plan), plan.ask().asker(), speakers)
                .<Planned>map(shortage -> shortage.toRefusal(
                        formatCommand(plan.ask()), incoming.account().chat()))
                .orElse(plan);
    }

    @Override
    public ClusterState observeAsForQuestion() throws InterruptedException {
        return handler.questions().observeHealth(queue.cluster(), List.of());
    }

    /// Returns the request as one would type it in this room, without its reason.
    private String formatCommand(Ask ask) {
        var phrase = handler.planner().planning().findRunbook(command).phrase();
        return new Ask(ask.runbook(), ask.cluster(), command.slots(), Optional.empty(), ask.asker()).words(phrase)
                + (handler.rooms().clusters(incoming).size() > 1 ? " on " + ask.cluster() : "");
    }
}
