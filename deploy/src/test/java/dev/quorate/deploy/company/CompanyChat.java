package dev.quorate.deploy.company;

import dev.quorate.deploy.mattermost.FakeMattermost;
import java.nio.file.Files;
import java.nio.file.Path;

/// The Mattermost of `deploy/testbed/first-run`, with a private authority's certificate. That script compiles it with
/// only the program's libraries.
///
/// It writes `company.pem` and `token` into the given folder, and prints its section of the configuration. Then it
/// reads lines. `PERSON TEXT` is said in the channel. Every line is answered with all that the bot has posted.
final class CompanyChat {
    private CompanyChat() {}

    public static void main(String[] arguments) throws Exception {
        var folder = Path.of(arguments[0]);
        try (var chat = new FakeMattermost();
                var front = new TlsFront(folder)) {
            Files.writeString(folder.resolve("token"), FakeMattermost.TOKEN);
            var plain = chat.settings(FakeMattermost.TOKEN);
            IO.println("url: \"%s\", socket-url: \"%s\""
                    .formatted(
                            front.before(plain.url()),
                            front.before(plain.socketUrl().orElseThrow())));
            for (var line = IO.readln(); line != null; line = IO.readln()) {
                var words = line.split(" ", 2);
                if (words.length == 2) {
                    chat.says(words[0], "ops", "", words[1]);
                }
                IO.println((chat.isConnected() ? "connected: " : "alone: ")
                        + String.join(" ", chat.told()).replace('\n', ' '));
            }
        }
    }
}
