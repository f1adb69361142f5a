package dev.quorate.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.port.HostReader.JournalTail;
import dev.quorate.core.testing.Await;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class PodLogFollowerTest {
    private static final String FIRST = "2026-03-01T11:00:01.1Z first\n";
    private static final String SECOND = "2026-03-01T11:00:01.2Z second\n";
    private static final String SINCE = "&sinceTime=2026-03-01T11:00:01Z";

    private final InMemoryKubernetes api = new InMemoryKubernetes();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    @Test
    void each_whole_line_of_the_newest_start_arrives_once_and_redacted() throws InterruptedException {
        putPod(PodTemplate.HELD_IMAGE, "{name:'join-1'}");
        putLog("join-1", "", "2026-03-01T11:00:01.0Z of the failed start\n");
        putLog("join-1-2", SINCE, FIRST + "2026-03-01T11:00:01.2Z sec");
        try (var tail = follow("join-1")) {
            putPod(PodTemplate.HELD_IMAGE, "{name:'join-1'}, {name:'join-1-2'}, {name:'debugger'}");
            assertThat(lines.poll(Await.DEADLINE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("first");
            putLog("join-1-2", SINCE, FIRST + SECOND + "2026-03-01T11:00:01.3Z --password=hunter2hunter2\n");
            assertThat(tail.catchUp()).isTrue();
            assertThat(lines).hasSize(2).startsWith("second").noneMatch(line -> line.contains("hunter2"));
        }
    }

    @Test
    void etcd_s_own_container_is_followed_in_the_next_pod() {
        putPod(PodTemplate.HELD_IMAGE, "");
        putLog("etcd", "", FIRST);
        putLog("etcd", SINCE, FIRST);
        try (var tail = follow("etcd")) {
            assertThat(api.asked).noneMatch(request -> request.contains("/log"));
            putPod("etcd:v3.6.4", "");
            assertThat(tail.catchUp()).isTrue();
            assertThat(lines).containsExactly("first");
        }
    }

    @Test
    void a_log_that_cannot_be_read_is_not_caught_up_and_nothing_arrives_after_closing() {
        var tail = follow("etcd");
        assertThat(tail.catchUp()).isFalse();
        tail.close();
        putLog("etcd", "", FIRST);
        putPod("etcd:v3.6.4", "");
        tail.catchUp();
        assertThat(lines).isEmpty();
    }

    @Test
    void a_tool_that_has_failed_before_anybody_followed_it_says_why() {
        api.put(
                "pods/etcd-1",
                "{spec:{ephemeralContainers:[{name:'restore-1'}]}, status:{ephemeralContainerStatuses:"
                        + "[{name:'restore-1', state:{terminated:{exitCode:128, message:'etcdutl: not found'}}}]}}");
        putLog("restore-1", "", FIRST);
        putLog("restore-1", SINCE, FIRST);
        try (var tail = follow("restore-1")) {
            assertThat(tail.catchUp()).isTrue();
            assertThat(lines).containsExactly("Error: etcdutl: not found", "first");
        }
    }

    private JournalTail follow(String unit) {
        return api.hosts().followJournal(new Address("etcd-1.peers"), unit, lines::add);
    }

    private void putPod(String image, String ephemeral) {
        api.put(
                "pods/etcd-1",
                "{spec:{containers:[{name:'etcd', image:'" + image + "'}], ephemeralContainers:[" + ephemeral + "]}}");
    }

    private void putLog(String container, String since, String text) {
        api.put("pods/etcd-1/log?container=" + container + "&timestamps=true&tailLines=2000" + since, text);
    }
}
