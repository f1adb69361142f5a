package dev.quorate.deploy.serve;

import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;

/// Gives the test bot the people and rules of a configuration file. `policy` is that of the cluster, as YAML.
final class ConfiguredBot {
    private ConfiguredBot() {}

    static TestBot start(Path folder, String policy) {
        var bot = TestBot.unstarted("lab", TestBot.START);
        configureAndStart(bot, folder, policy);
        return bot;
    }

    static void restart(TestBot bot, Path folder, String policy) {
        bot.close();
        configureAndStart(bot, folder, policy);
    }

    private static void configureAndStart(TestBot bot, Path folder, String policy) {
        var read = ConfigurationFile.read(ConfigurationFolder.in(folder).write("""
            store: sqlite:quorate.db
            clusters:
              lab: {endpoints: ["http://127.0.0.1:1"], rooms: ["console:ops"], policy: %s}
            people:
              alice: {unix: [alice, alice2], groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
              carol: {unix: carol, groups: [etcd-oncall]}
              dave: {slack: U0DAVE001}
            chats: {console: {socket: chat.sock}}
            """.formatted(policy)));
        bot.configuration.policy(read.policy()).people(read.people());
        bot.start();
    }
}
