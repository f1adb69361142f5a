package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate init --add-chat` where there is no configuration yet, with a real etcd.
@Tag("slow")
@Tag("programs")
final class FirstInitWithChatTest {
    private static final String LOGIN = System.getProperty("user.name", "root");

    @AutoClose
    private final RealCluster cluster = RealCluster.start(1);

    @AutoClose
    private final FakeSlack slack = FakeSlack.start(new WallClock());

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final ConfigurationFolder folder;
    private final ConfigurationFolder tokens;

    FirstInitWithChatTest(@TempDir Path ofBot, @TempDir Path elsewhere) throws InterruptedException {
        folder = new ConfigurationFolder(ofBot);
        tokens = new ConfigurationFolder(elsewhere);
        slack.channel("C024BE91L", slack.person("U024BE7LH").id());
    }

    @Test
    void a_mistake_leaves_nothing_behind_and_the_corrected_command_writes_everything() {
        assertThat(init("slack:dana")).isEqualTo(2);
        assertThat(folder.folder()).isEmptyDirectory();

        folder.write("# The package's comments.\n");
        assertThat(init("slack:dana")).isEqualTo(2);
        assertThat(folder.file()).hasContent("# The package's comments.");

        assertThat(init("slack:U024BE7LH"))
                .as(printed.toString(StandardCharsets.UTF_8))
                .isZero();

        var configuration = ConfigurationFile.read(folder.file());
        assertThat(configuration.rooms()).containsExactly("console:ops", "slack:C024BE91L");
        assertThat(configuration.people().all()).hasSize(1);
        assertThat(configuration.people().findByAccount(Account.ofId("slack", "U024BE7LH")))
                .isPresent()
                .isEqualTo(configuration.people().findByAccount(Account.ofId("unix", LOGIN)));
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("ok    slack: room C024BE91L", "--add-person NAME --accounts slack:ID");
    }

    private int init(String account) {
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new Cli(out, out)
                .run(
                        "init",
                        "--no-ssh",
                        cluster.endpoints().getFirst().toString(),
                        "--config=" + folder.file(),
                        "--add-chat=slack:C024BE91L",
                        "--set=api-url=" + slack.apiUrl(),
                        "--set=bot-token-file=" + tokens.put("bot", FakeSlack.BOT_TOKEN, "rw-------"),
                        "--set=app-token-file=" + tokens.put("app", FakeSlack.APP_TOKEN, "rw-------"),
                        "--add-person=dana",
                        "--accounts=unix:" + LOGIN + "," + account);
    }
}
