package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.BotCommand.Verb;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Gives the bot's way to do what a pasted etcdctl command does. It quotes nothing of the paste but a member's id,
/// name and address, and a deleted key.
record EtcdctlTranslator(FreeTextReplies replies) {
    /// Of several calls, one that changes something is meant: the others only look up its arguments. Returns empty if
    /// no subcommand of etcdctl is named, as in `etcdctl hangs`.
    Optional<ParsedCommand> translate(List<EtcdctlCall> lines) {
        return lines.stream()
                .flatMap(line -> translate(line).stream())
                .min(Comparator.comparing(reply -> !(reply instanceof ParsedCommand.NotUnderstood)));
    }

    private Optional<ParsedCommand> translate(EtcdctlCall line) {
        return switch (line.wordAt(0)) {
            case "member" -> Optional.of(translateMemberCall(line));
            case "endpoint", "cluster-health" -> Optional.of(replies.answer("health"));
            case "alarm" ->
                Optional.of(line.wordAt(1).equals("disarm") ? replies.adviseFreeSpace() : replies.answerAlarms());
            case "version" -> Optional.of(replies.answer("version"));
            case "snapshot" ->
                Optional.of(
                        switch (line.wordAt(1)) {
                            case "save" -> replies.offerCommand(BotCommand.SAVE_SNAPSHOT);
                            case "restore" -> replies.answerRestore();
                            default -> replies.answer("snapshots");
                        });
            case "backup" -> Optional.of(replies.offerCommand(BotCommand.SAVE_SNAPSHOT));
            case "defrag" -> Optional.of(replies.offerCommand(BotCommand.DEFRAGMENT));
            case "move-leader" -> Optional.of(offerForMember(Verb.MOVE_LEADER, line.wordAt(1)));
            case "compact", "compaction" -> Optional.of(replies.adviseFreeSpace());
            case "del", "rm", "rmdir" -> Optional.of(adviseOnDeletion(line));
            case "get",
                    "put",
                    "txn",
                    "watch",
                    "lease",
                    "lock",
                    "elect",
                    "make-mirror",
                    "ls",
                    "set",
                    "mk",
                    "mkdir",
                    "update" ->
                Optional.of(
                        replyUnsupported("I have no command for that: I do not show or set the values of your keys."));
            case "user", "role", "auth" ->
                Optional.of(replyUnsupported("I have no command for that: I do not manage etcd's users and roles."));
            case "check", "downgrade", "migrate", "hashkv", "completion" ->
                Optional.of(replyUnsupported("I have no command for that."));
            default ->
                Optional.of(replies.answer("version")).filter(_ -> line.flags().containsKey("version"));
        };
    }

    private ParsedCommand adviseOnDeletion(EtcdctlCall line) {
        var command = BotCommand.changes(line.findKeys().orElse(KeyPattern.ALL)).typed();
        return replies.advise(
                RefusalCode.NOT_UNDERSTOOD,
                "I do not delete keys.",
                "To get deleted keys back, say `" + replies.appendClusterName(command) + "`.",
                command);
    }

    private ParsedCommand translateMemberCall(EtcdctlCall line) {
        var name = line.words().size() > 2 ? line.words().get(2) : "";
        return switch (line.wordAt(1)) {
            case "remove", "rm", "delete" -> offerForMember(Verb.REMOVE_MEMBER, line.wordAt(2));
            case "promote" -> offerForMember(Verb.PROMOTE_MEMBER, line.wordAt(2));
            case "update" -> offerForMember(Verb.FIX_PEER_URL, line.wordAt(2));
            case "add" ->
                line.peerHost()
                        .filter(host -> Address.isValid(host) && Address.isValid(name))
                        .map(host -> replies.offerCommand(BotCommand.add(name, new Address(host))))
                        .orElseGet(replies::askForNewMember);
            default -> replies.answer("members");
        };
    }

    /// Names the member by its host where its id is known, since people check an address more easily.
    private ParsedCommand offerForMember(Verb verb, String id) {
        return Sentence.findMention(id, replies.known())
                .map(host -> host.known().size() == 1
                        ? replies.forCluster(host.known().getFirst().cluster())
                                .offerCommand(FreeTextReplies.memberCommand(
                                        verb, host.known().getFirst().word()))
                        : replies.offerCommand(FreeTextReplies.memberCommand(verb, host.word())))
                .orElseGet(() -> replies.askForMember(verb));
    }

    private ParsedCommand replyUnsupported(String why) {
        return ParsedCommand.NotUnderstood.of(
                RefusalCode.NOT_UNDERSTOOD, why, "Say `help` to see what I can do.", List.of("help"));
    }
}
