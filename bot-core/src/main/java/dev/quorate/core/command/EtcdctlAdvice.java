package dev.quorate.core.command;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.BotCommand.Verb;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Gives the bot's way to do what a pasted etcdctl command does. It quotes nothing of the paste but a member's id,
/// name and address.
record EtcdctlAdvice(Replies replies) {
    /// Of several calls, one that changes something is meant: the others only look up its arguments. Returns empty if
    /// no subcommand of etcdctl is named, as in `etcdctl hangs`.
    Optional<ParsedCommand> on(List<EtcdctlLine> lines) {
        return lines.stream()
                .flatMap(line -> on(line).stream())
                .min(Comparator.comparing(reply -> !(reply instanceof ParsedCommand.NotUnderstood)));
    }

    private Optional<ParsedCommand> on(EtcdctlLine line) {
        return switch (line.word(0)) {
            case "member" -> Optional.of(member(line));
            case "endpoint", "cluster-health" -> Optional.of(replies.answer("health"));
            case "alarm" -> Optional.of(line.word(1).equals("disarm") ? replies.compaction() : replies.alarms());
            case "version" -> Optional.of(replies.answer("version"));
            case "snapshot" ->
                Optional.of(
                        switch (line.word(1)) {
                            case "save" -> replies.offer(BotCommand.SAVE_SNAPSHOT);
                            case "restore" -> replies.restore();
                            default -> replies.answer("snapshots");
                        });
            case "backup" -> Optional.of(replies.offer(BotCommand.SAVE_SNAPSHOT));
            case "defrag" -> Optional.of(replies.offer(BotCommand.DEFRAGMENT));
            case "move-leader" -> Optional.of(onMember(Verb.MOVE_LEADER, line.word(1)));
            case "compact", "compaction" -> Optional.of(replies.compaction());
            case "get",
                    "put",
                    "del",
                    "txn",
                    "watch",
                    "lease",
                    "lock",
                    "elect",
                    "make-mirror",
                    "ls",
                    "set",
                    "rm",
                    "mk",
                    "mkdir",
                    "rmdir",
                    "update" -> Optional.of(none("I have no command for that: I do not show or change your keys."));
            case "user", "role", "auth" ->
                Optional.of(none("I have no command for that: I do not manage etcd's users and roles."));
            case "check", "downgrade", "migrate", "hashkv", "completion" ->
                Optional.of(none("I have no command for that."));
            default ->
                Optional.of(replies.answer("version")).filter(_ -> line.flags().containsKey("version"));
        };
    }

    private ParsedCommand member(EtcdctlLine line) {
        return switch (line.word(1)) {
            case "remove", "rm", "delete" -> onMember(Verb.REMOVE_MEMBER, line.word(2));
            case "promote" -> onMember(Verb.PROMOTE_MEMBER, line.word(2));
            case "update" -> onMember(Verb.FIX_PEER_URL, line.word(2));
            case "add" ->
                line.peerHost()
                        .filter(host -> Address.isValid(host)
                                && Address.isValid(
                                        line.words().size() > 2 ? line.words().get(2) : ""))
                        .map(host -> replies.offer(BotCommand.add(line.words().get(2), new Address(host))))
                        .orElseGet(replies::newMember);
            default -> replies.answer("members");
        };
    }

    /// Names the member by its host where its id is known, since people check an address more easily.
    private ParsedCommand onMember(Verb verb, String id) {
        return Sentence.mention(id, replies.known())
                .map(host -> host.known().size() == 1
                        ? replies.in(host.known().getFirst().cluster())
                                .offer(Replies.on(verb, host.known().getFirst().word()))
                        : replies.offer(Replies.on(verb, host.word())))
                .orElseGet(() -> replies.nameMember(verb));
    }

    private ParsedCommand none(String why) {
        return ParsedCommand.NotUnderstood.of(why, "Say `help` to see what I can do.", List.of("help"));
    }
}
