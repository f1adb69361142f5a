package dev.quorate.core.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.ScriptedClient.Standing;
import dev.quorate.core.delivery.channel.ChannelMetadata;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.RunId;
import java.util.List;
import java.util.stream.Collectors;

/// Compares the chat with what was written to the outbox: everything must be there, once and in order.
public final class DeliveryAudit {
    private final List<Standing> standing;
    private final List<Outgoing> entries;
    private final String what;

    private DeliveryAudit(VirtualDispatcher post, String what) {
        standing = post.chat.standing();
        entries = post.outbox.all();
        this.what = what;
    }

    public static void of(VirtualDispatcher post, String what) {
        assertThat(post.outbox.left())
                .as("letters that were not delivered, %s", what)
                .isEmpty();
        assertThat(post.chat.violations()).as(what).isEmpty();
        var all = new DeliveryAudit(post, what);
        channels(post).forEach(all::lines);
        runs(post).forEach(run -> {
            all.card(run);
            all.logs(run);
        });
    }

    private static List<String> channels(VirtualDispatcher post) {
        return post.outbox.all().stream()
                .map(entry -> entry.place().channel())
                .distinct()
                .toList();
    }

    private static List<RunId> runs(VirtualDispatcher post) {
        return post.outbox.all().stream()
                .flatMap(entry -> ChannelMetadata.runOf(entry.notice()).stream())
                .distinct()
                .toList();
    }

    /// Lines are those texts that an outbox entry has; a message may hold several.
    private void lines(String channel) {
        var written = entries.stream()
                .filter(entry -> entry.place().channel().equals(channel))
                .map(entry -> entry.notice())
                .filter(notice -> !(notice instanceof Notice.CardShown) && !(notice instanceof Notice.HostLines))
                .map(Notice::text)
                .toList();
        var there = standing.stream()
                .filter(message -> message.channel.equals(channel))
                .flatMap(message -> message.text().lines())
                .filter(text -> text.startsWith("line "))
                .toList();
        assertThat(there).as("lines of %s, %s", channel, what).isEqualTo(written);
    }

    private void card(RunId run) {
        var shown = entries.stream()
                .map(entry -> entry.notice())
                .filter(notice -> notice instanceof Notice.CardShown(var card)
                        && card.run().equals(run))
                .map(notice -> ((Notice.CardShown) notice).card().last())
                .toList();
        var there = standing.stream()
                .filter(message -> message.text().startsWith("card " + run + " "))
                .toList();
        assertThat(there).as("cards of %s, %s", run, what).hasSize(1);
        var last = there.getFirst().texts.stream()
                .map(text -> text.substring(text.lastIndexOf(' ') + 1))
                .toList();
        assertThat(last.getLast()).as("card of %s, %s", run, what).isEqualTo(shown.getLast());
        var places = last.stream().map(shown::indexOf).toList();
        assertThat(places).as("edits of %s, %s", run, what).isSorted();
    }

    private void logs(RunId run) {
        var written = entries.stream()
                .map(entry -> entry.notice())
                .filter(notice ->
                        notice instanceof Notice.HostLines heard && heard.run().equals(run))
                .flatMap(notice -> ((Notice.HostLines) notice).lines().stream())
                .toList();
        var files = standing.stream()
                .filter(message -> message.text().startsWith("file " + run + "-"))
                .map(message -> message.file.orElseThrow())
                .collect(Collectors.joining("\n"));
        var there = files.lines()
                .filter(line -> !line.startsWith("# ") && !line.isEmpty())
                .toList();
        assertThat(there).as("files of %s, %s", run, what).isEqualTo(written);
    }
}
