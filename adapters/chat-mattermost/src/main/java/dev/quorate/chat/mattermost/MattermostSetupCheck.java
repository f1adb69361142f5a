package dev.quorate.chat.mattermost;

import dev.quorate.core.delivery.chat.ChatSetupCheck;
import dev.quorate.core.delivery.chat.SetupCheckResult;
import dev.quorate.core.port.Clock;
import java.util.List;
import java.util.Map;

/// Checks the channels and the people before the bot runs. Changes nothing and posts nothing.
public final class MattermostSetupCheck extends ChatSetupCheck {
    private MattermostSetupCheck(Clock clock) {
        super(clock);
    }

    /// Runs the checks. May take seconds. `people` holds their names by account id.
    public static List<SetupCheckResult> run(
            MattermostSettings settings, List<String> channels, Map<String, String> people, Clock clock) {
        try (var rest = new MattermostRest(settings)) {
            var directory = new MattermostDirectory(rest, clock);
            var check = new MattermostSetupCheck(clock);
            var usable = check.checkRooms(
                    channels,
                    new MattermostClient(rest, settings.url()),
                    channel -> directory.checkChannel(channel).or(() -> directory.checkBotMembership(channel)));
            usable.forEach(channel -> check.reportOk("the bot is in channel " + channel));
            check.checkPeople(
                    people,
                    id -> directory
                            .checkUser(id)
                            .or(() -> checkAnywhere(usable, channel -> directory.checkMembership(id, channel))));
            return check.results();
        }
    }
}
