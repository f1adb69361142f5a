package dev.quorate.deploy.kept;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.EtcdCall;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ChangeLogCodecTest {
    private static final Url URL = new Url("http", "10.0.1.2", 2380);
    private static final List<EtcdCall> CALLS = List.of(
            new EtcdCall.MoveLeader(new MemberId(1)),
            new EtcdCall.Remove(new MemberId(2)),
            new EtcdCall.Add(URL, true),
            new EtcdCall.Add(URL, false),
            new EtcdCall.Promote(new MemberId(3)),
            new EtcdCall.Update(new MemberId(4), URL),
            new EtcdCall.DisarmCorrupt(),
            new EtcdCall.DisarmAlarms(),
            new EtcdCall.DisarmNoSpace(),
            new EtcdCall.Compact(41),
            new EtcdCall.Defragment(),
            new EtcdCall.TryWrite(),
            new EtcdCall.Save("lab.db"));

    @Test
    void each_call_to_etcd_is_read_again_as_it_was_written() {
        assertThat(CALLS.stream().map(Object::getClass).collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(EtcdCall.class.getPermittedSubclasses()).toList());
        assertThat(CALLS)
                .allSatisfy(call -> assertThat(ChangeLogCodec.call(ChangeLogCodec.of(call, URL)))
                        .isEqualTo(call));
    }
}
