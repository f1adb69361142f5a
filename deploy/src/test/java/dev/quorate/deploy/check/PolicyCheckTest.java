package dev.quorate.deploy.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PolicyCheckTest {
    private static final String BOTH_ROOMS = "\"slack:C024BE91L\", \"console:ops\"";
    private static final String TERMINAL = "destructive: {terminal-approval: true}, disaster: {approvals: 1}";

    @TempDir
    private Path temporary;

    @Test
    void the_only_person_with_a_login_cannot_get_an_approval_in_the_terminal() {
        assertThat(listFailures("", BOTH_ROOMS, TERMINAL))
                .first()
                .isEqualTo("fail  policy destructive: a request of alice can never be approved. It needs an approval in"
                        + " the terminal, and nobody in etcd-oncall but alice has a login there.  - under `people`,"
                        + " write unix: LOGIN for a second person in etcd-oncall");
        assertThat(listFailures("unix: bob, ", BOTH_ROOMS, TERMINAL)).isEmpty();
    }

    @Test
    void a_rule_that_needs_the_whole_group_locks_its_members_out() {
        assertThat(listFailures("", BOTH_ROOMS, "changing: {approvals: 2}"))
                .first()
                .asString()
                .contains("policy changing: a request of alice can never be approved", "only bob");
    }

    @Test
    void an_approver_without_an_account_for_the_rooms_does_not_count() {
        assertThat(listFailures("", "\"console:ops\"", ""))
                .first()
                .asString()
                .contains("policy changing", "nobody else in that group has an account for the rooms of prod");
    }

    @Test
    void two_people_under_the_default_rules_pass() {
        assertThat(listFailures("", BOTH_ROOMS, "")).isEmpty();
    }

    @Test
    void two_approvers_and_a_reader_fail_only_a_written_number() {
        var reader = "carol: {slack: U0CAROL, groups: [readers]}";
        assertThat(listFailures("", BOTH_ROOMS, "", reader)).isEmpty();
        assertThat(listFailures("", BOTH_ROOMS, "disaster: {approvals: 2}", reader))
                .first()
                .asString()
                .contains("policy disaster: a request of alice can never be approved");
    }

    private List<String> listFailures(String loginOfBob, String rooms, String policy) {
        return listFailures(loginOfBob, rooms, policy, "");
    }

    private List<String> listFailures(String loginOfBob, String rooms, String policy, String third) {
        var folder = ConfigurationFolder.in(temporary);
        folder.write("""
            store: sqlite:quorate.db
            people:
              alice: {unix: alice, slack: U0ALICE, groups: [etcd-oncall]}
              bob: {%sslack: U0BOB, groups: [etcd-oncall]}
              %s
            chats:
              slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app}
              console: {socket: chat.sock}
            clusters:
              prod: {endpoints: ["http://prod.invalid:2379"], rooms: [%s]}
              lab: {endpoints: ["http://lab.invalid:2379"], rooms: [%s]}
            policy: {%s}
            """.formatted(loginOfBob, third, rooms, BOTH_ROOMS, policy));
        return PolicyCheck.run(ConfigurationFile.read(folder.file())).stream()
                .filter(CheckLine::isFailure)
                .map(CheckLine::format)
                .toList();
    }
}
