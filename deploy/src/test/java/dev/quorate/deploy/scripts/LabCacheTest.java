package dev.quorate.deploy.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which labs wait for each other's downloads. A second lab fetches its parts in the middle of the first one's build.
/// The locks are real, but a lab that would wait for one ends instead.
@Tag("programs")
final class LabCacheTest {
    @TempDir
    Path temporary;

    private StubbedCheckout checkout;

    @BeforeEach
    void labs_that_build_empty_images() throws IOException {
        checkout = StubbedCheckout.in(temporary);
        checkout.write("deploy/fetch", """
            set -euo pipefail
            here='%s' cache=$XDG_CACHE_HOME/lab
            parts=$here/testbed/lab.d
            for part in words choices base bastion flavors containers hosts lifecycle; do source "$parts/$part.bash"; done
            has_no_way_out() { false; }
            missing_packages() { :; }
            build_base() { meanwhile; }
            build_engine_layer() { meanwhile; mkdir "$1/upper"; }
            go() { [[ $1 != get ]] || meanwhile; install -D /bin/true out/etcd; }
            flock() { command flock --nonblock "$@" || { [[ $1 != --nonblock ]] && exit 75; }; }
            meanwhile() {
              [[ -n $second ]] || return 0
              local code=0
              bash "$script" "$second" || code=$?
              echo "$code" >"$script.second"
            }
            export script=$0 second=${2:-}
            export -f go flock meanwhile
            lab_fetch $1
            """.formatted(StubbedCheckout.SCRIPTS.toAbsolutePath()));
    }

    @ParameterizedTest
    @CsvSource({"--suite trixie, --suite bookworm", "--flavor docker, --flavor quadlet", "--etcd 3.5.1, --etcd 3.5.2"})
    void a_lab_whose_parts_exist_waits_for_no_download(String first, String second) throws Exception {
        assertThat(checkout.run("fetch", second).code()).isZero();
        assertThat(exitCodeOfSecond(first, second)).hasContent("0");
    }

    @Test
    void two_releases_of_etcd_are_built_side_by_side() throws Exception {
        assertThat(exitCodeOfSecond("--etcd 3.5.1", "--etcd 3.5.2")).hasContent("0");
    }

    @ParameterizedTest
    @CsvSource({"--suite trixie", "--etcd 3.5.1"})
    void a_lab_waits_for_the_part_that_another_is_building(String both) throws Exception {
        assertThat(exitCodeOfSecond(both, both)).hasContent("75");
    }

    private Path exitCodeOfSecond(String first, String second) throws IOException, InterruptedException {
        assertThat(checkout.run("fetch", "--suite bookworm").code()).isZero();
        var ended = checkout.run("fetch", first, second);
        assertThat(ended.code()).as(ended.said()).isZero();
        return temporary.resolve("deploy/fetch.second");
    }
}
