package dev.quorate.core.cluster.members;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The bootstrap ids: those that etcd assigns to a cluster and its initial members, at the first start or on
/// `snapshot restore`. They can be computed in advance. `memberIds` is keyed by founder name.
///
/// A member's id derives from its peer URLs and the cluster token, not from its name. The cluster's id derives from
/// the member ids. The id of a member added later depends on the time, so it is unpredictable (etcd's
/// etcdserver/api/membership, `NewMember`, `NewClusterFromURLsMap` and `genID`; the same from 3.4 to 3.6).
public record Genesis(ClusterId clusterId, SortedMap<String, MemberId> memberIds) {
    public Genesis {
        memberIds = Collections.unmodifiableSortedMap(new TreeMap<>(memberIds));
    }

    /// A member listed in `--initial-cluster`.
    public record Founder(String name, List<Url> peerUrls) {
        public Founder {
            peerUrls = List.copyOf(peerUrls);
        }
    }

    /// Reads the value of `--initial-cluster`. A member with several peer URLs is listed there once for each.
    public static List<Founder> parseFounders(String list) {
        var urlsByName = new LinkedHashMap<String, List<Url>>();
        for (var seat : list.split(",", -1)) {
            var parts = List.of(seat.strip().split("=", 2));
            var urls = urlsByName.computeIfAbsent(parts.getFirst(), _ -> new ArrayList<>());
            Url.parse(parts.getLast()).ifPresent(urls::add);
        }
        return urlsByName.entrySet().stream()
                .map(one -> new Founder(one.getKey(), one.getValue()))
                .toList();
    }

    /// Computes the ids. Returns empty if etcd would refuse the list or read it differently: it is empty, a founder
    /// has no peer URL, or two founders share a name or an id.
    public static Optional<Genesis> of(String token, List<Founder> founders) {
        var ids = new TreeMap<String, MemberId>();
        founders.forEach(founder -> ids.put(founder.name(), computeMemberId(founder, token)));
        var distinct = new HashSet<>(ids.values());
        var isRefused = founders.isEmpty()
                || distinct.size() < founders.size()
                || distinct.contains(MemberId.NOBODY)
                || founders.stream().map(Founder::peerUrls).anyMatch(List::isEmpty);
        return isRefused ? Optional.empty() : Optional.of(new Genesis(computeClusterId(distinct), ids));
    }

    private static MemberId computeMemberId(Founder founder, String token) {
        var urls = founder.peerUrls().stream().map(Url::toString).sorted().collect(Collectors.joining());
        return new MemberId(sha1Prefix((urls + token).getBytes(StandardCharsets.UTF_8)));
    }

    private static ClusterId computeClusterId(Collection<MemberId> members) {
        var bytes = ByteBuffer.allocate(members.size() * Long.BYTES);
        members.stream().sorted().forEach(member -> bytes.putLong(member.value()));
        return new ClusterId(sha1Prefix(bytes.array()));
    }

    private static long sha1Prefix(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}
