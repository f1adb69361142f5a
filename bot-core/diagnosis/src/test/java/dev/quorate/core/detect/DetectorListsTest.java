package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.detect.facts.HostCause;
import dev.quorate.core.finding.Detector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A detector or a cause that is in no list is never asked, although the page of symptoms promises its findings.
class DetectorListsTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/quorate/core/detect");
    private static final Set<String> KINDS =
            Set.of(Detector.class.getSimpleName(), HostCause.class.getSimpleName(), "PodCause");

    @Test
    void every_detector_and_every_cause_is_in_a_list() throws IOException {
        var lists = Files.readString(SOURCES.resolve("Detectors.java"))
                + Files.readString(SOURCES.resolve("pod/DownPodDetector.java"));

        assertThat(DeclaredCodes.listClasses())
                .filteredOn(type -> Arrays.stream(type.getInterfaces())
                        .map(Class::getSimpleName)
                        .anyMatch(KINDS::contains))
                .isNotEmpty()
                .allMatch(type -> lists.contains(type.getSimpleName() + "("));
    }
}
