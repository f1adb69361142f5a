package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that docs/reference/configuration.md has every key, as it claims. The keys come from the program, which lists
/// those of
/// a section when it finds an unknown key there.
final class ConfigurationPageTest {
    private static final String LISTED = "unknown key; write one of ";

    @TempDir
    Path temporary;

    /// `key`: any key of the section, found last in the manual's example; `section`: the keys' prefix on the page.
    @ParameterizedTest
    @CsvSource({
        "store, ''",
        "endpoints, ''",
        "ca, tls.",
        "username, auth.",
        "user, ssh.",
        "port, hosts.H.",
        "unix, ''",
        "approvals, ''",
        "mode, slack.",
        "guilds, discord.",
        "allow-as, console.",
        "syslog, ''"
    })
    void the_page_has_every_key(String key, String section) throws IOException {
        var page = Files.readAllLines(Path.of("../docs/reference/configuration.md"));
        assertThat(keysBeside(key)).contains(key).allMatch(one -> explains(page, section + one));
    }

    private List<String> keysBeside(String key) {
        var whole = ConfigurationFolder.WHOLE;
        var at = whole.lastIndexOf(key + ": ");
        var complaint = ConfigurationFolder.in(temporary)
                .complaint(whole.substring(0, at) + "unheard-of" + whole.substring(at + key.length()));
        assertThat(complaint).contains(LISTED);
        return List.of(
                complaint.substring(complaint.indexOf(LISTED) + LISTED.length()).split(", "));
    }

    /// Checks whether the key is in the first cell of a row or is a heading.
    private static boolean explains(List<String> page, String key) {
        return page.stream()
                .anyMatch(line -> line.equals("## " + key)
                        || (line.startsWith("| `") && line.split(" \\| ", 2)[0].contains("`" + key + "`")));
    }
}
