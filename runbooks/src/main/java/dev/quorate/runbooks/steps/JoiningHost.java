package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import java.util.function.Function;

/// A host that is to become a member, with the checks that the cluster and the host must pass first.
public record JoiningHost(PlanContext now, Refusals refusals, Address address) {
    /// Returns the plan in which the host joins, or a refusal.
    public Planned joining(Optional<String> name, Function<Joining, Planned> plan) {
        return nobodyThere()
                .or(() -> new SimplerRemedies(refusals, now.seen()).ofCluster())
                .or(this::secondVoter)
                .or(this::guarded)
                .or(() -> ByHand.of(now.seen(), refusals)
                        .map(hands -> hands.add(now, address, name.orElse(address.value()))))
                .<Planned>map(refusal -> refusal)
                .orElseGet(() -> Leftovers.planOnCleanHost(now, address, refusals, place -> on(place, name, plan)));
    }

    private Optional<Refusal> nobodyThere() {
        return now.health().members().stream()
                .filter(member -> member.isAt(address))
                .findFirst()
                .map(member -> refusals.no(
                        "A member is at " + address + " already"
                                + (member.started() ? "." : ", added and never started."),
                        member.started()
                                ? Remedy.byHand("Choose a host that is not a member.")
                                        .orCommand(
                                                "If the member there has failed, replace it.",
                                                BotCommand.replace(address))
                                : Remedy.ofCommand("Remove that entry first.", BotCommand.remove(member.id()))
                                        .thenAskAgain()));
    }

    /// A cluster grows from one voter to two only through a learner. A voter counts once it is added, and until it
    /// starts nothing can be written or undone.
    private Optional<Refusal> secondVoter() {
        return refusals.because(
                now.health().voters().size() == 1 && !now.version().hasLearners(),
                "The cluster has one voter, and etcd " + now.version()
                        + " has no learners. Adding a second voter would block all writes until it starts, and could"
                        + " not be undone.",
                Remedy.beforeAskingAgain("Upgrade etcd to 3.4 or later, where a second member joins as a learner."));
    }

    /// Growing is not a repair: every voter must be healthy first, and no learner may be pending.
    private Optional<Refusal> guarded() {
        var sick = now.health().voters().stream()
                .filter(member -> !now.health().healthy(member))
                .map(Member::where)
                .toList();
        if (!sick.isEmpty()) {
            return Optional.of(refusals.no(
                    "A voter is in trouble: " + String.join(", ", sick) + ". Only "
                            + now.health().quorum().tally() + ", and I add a member only when all are.",
                    Remedy.byHand("Bring " + sick.getFirst() + " back first.")
                            .orCommand(
                                    "If its host is gone for good, give its place to " + address + ".",
                                    BotCommand.replace(new Address(sick.getFirst()), address))));
        }
        var url = now.peerUrlAt(address);
        return new Learners(now, refusals)
                .forgotten()
                .or(() -> refusals.checkChange(now.adding(url), now.health(), url));
    }

    private Planned on(EtcdHost place, Optional<String> name, Function<Joining, Planned> plan) {
        var guards = new HostGuards(refusals, now.seen(), place);
        return new SimplerRemedies(refusals, now.seen())
                .onHost(place)
                .or(() -> new DataGuards(refusals, now).keeps(address))
                .or(() -> guards.isSpent()
                        ? Optional.empty()
                        : new SimplerRemedies(refusals, now.seen()).removed(now, place.host()))
                .or(guards::unit)
                .or(guards::directory)
                .or(() -> guards.isSpent() ? Optional.empty() : guards.noLog())
                .or(guards::space)
                .or(() -> listens(place))
                .or(() -> staysProxy(place))
                .<Planned>map(refusal -> refusal)
                .orElseGet(() -> Plans.joining(
                        now,
                        refusals,
                        place,
                        now.health().members(),
                        now.peerUrlAt(address),
                        name.orElseGet(() -> place.unit().memberName()),
                        plan));
    }

    /// Checks that the permanent settings suit a member: the URLs it listens on and those it advertises.
    private Optional<Refusal> listens(EtcdHost place) {
        return ListenUrls.problem(place.unit(), address, now.peerUrlAt(address), clientUrl())
                .map(problem -> refusals.no(
                        place.unit().name() + " on " + address + " " + problem + ".",
                        Remedy.beforeAskingAgain("Correct its settings; `quorate render "
                                + now.ask().cluster() + " NAME " + address
                                + "` on my host prints right ones. Run `systemctl daemon-reload` on " + address
                                + ".")));
    }

    /// A permanent proxy setting would apply at every start. A proxy by discovery stops being one without discovery.
    private Optional<Refusal> staysProxy(EtcdHost place) {
        return place.unit()
                .setting("ETCD_PROXY")
                .filter(mode -> !mode.equals("off"))
                .map(mode -> refusals.no(
                        "The settings of " + place.unit().name() + " on " + address + " make it a proxy: proxy is "
                                + mode + ".",
                        Remedy.beforeAskingAgain("Take that setting out, and run `systemctl daemon-reload`.")));
    }

    private Url clientUrl() {
        var like = now.seen().endpoints().getFirst().endpoint();
        return new Url(like.scheme(), address.value(), like.port());
    }

    /// Returns why the host is not a proxy, or empty if it is one.
    public static Optional<String> notAProxy(EtcdHost place) {
        var data = place.observedData();
        return data.filter(HostView.DataDirectory::hasProxy).isPresent()
                ? Optional.empty()
                : Optional.of(place.address() + " is not a proxy: its data directory holds no `proxy`"
                        + data.filter(found -> !found.entries().isEmpty())
                                .map(found -> ", but " + String.join(", ", found.entries()))
                                .orElse("")
                        + ".");
    }
}
