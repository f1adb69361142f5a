package dev.quorate.runbooks.night;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.CertificateFile;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Gives simulated hosts a certificate that ends 18 days after the night, and a command that renews it. The files lie
/// outside etcd's data, so they outlast every fault.
///
/// The certificates name all hosts of a night. They are constants, because `deploy/testbed/nights` has no library
/// that could sign one.
public final class HostsWithCertificates implements ForwardingHosts {
    private static final String FILE = "/etc/etcd/tls/etcd.crt";
    private static final String KEY = "/etc/etcd/tls/etcd.key";
    private static final CertificateChain CA = parse("""
        -----BEGIN CERTIFICATE-----
        MIIBJTCBzKADAgECAgEBMAoGCCqGSM49BAMCMBIxEDAOBgNVBAMMB2V0Y2QtY2Ew
        HhcNMjUwMTAxMDAwMDAwWhcNMzUwMTAxMDAwMDAwWjASMRAwDgYDVQQDDAdldGNk
        LWNhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEy9DX5RK9aznqogYcG3z1NWXm
        8/A+aVMNdSRq9t1AJf/M6lMCq0wX9qAOyC7cB0nd+Wnpk8PScKpznZh4OAEIE6MT
        MBEwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiBEKmvJ8WjgaXV6
        WdlqPGgQ7fpbZEJScjQsCZ2ATbqVawIhAIv3ckttx978VNi3b+U50dzJiRqTOzFx
        9vz4WLMKsnBt
        -----END CERTIFICATE-----
        """);
    private static final CertificateChain OLD = parse("""
        -----BEGIN CERTIFICATE-----
        MIIBbTCCARSgAwIBAgIBAjAKBggqhkjOPQQDAjASMRAwDgYDVQQDDAdldGNkLWNh
        MB4XDTI1MTIxMDAwMDAwMFoXDTI2MTIxMDAwMDAwMFowDzENMAsGA1UEAwwEZXRj
        ZDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABB+khi8sQMHb0Xz9nHQMR/62V2KI
        XpFmMyEfypCyBBgjuvAeTkyKPJn0fDUn0P7RkSCy3zu9uxMZ1ah7lYvFOWqjXjBc
        MAwGA1UdEwEB/wQCMAAwHQYDVR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMC0G
        A1UdEQQmMCSHBAoAAQGHBAoAAQKHBAoAAQOHBAoAAQSHBAoAAQWHBAoAAQYwCgYI
        KoZIzj0EAwIDRwAwRAIgN0upAycR5uCRG/F1a6ctFv2/mrwHWEOoiHqpIbn15S8C
        IFI0ehz+c1PazXE+fawXX8Wa0QCTBFACq2xmV7SN3MKW
        -----END CERTIFICATE-----
        """);
    private static final CertificateChain NEW = parse("""
        -----BEGIN CERTIFICATE-----
        MIIBbzCCARSgAwIBAgIBAzAKBggqhkjOPQQDAjASMRAwDgYDVQQDDAdldGNkLWNh
        MB4XDTI2MTEyMjAwMDAwMFoXDTI3MTEyMjAwMDAwMFowDzENMAsGA1UEAwwEZXRj
        ZDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABB+khi8sQMHb0Xz9nHQMR/62V2KI
        XpFmMyEfypCyBBgjuvAeTkyKPJn0fDUn0P7RkSCy3zu9uxMZ1ah7lYvFOWqjXjBc
        MAwGA1UdEwEB/wQCMAAwHQYDVR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMC0G
        A1UdEQQmMCSHBAoAAQGHBAoAAQKHBAoAAQOHBAoAAQSHBAoAAQWHBAoAAQYwCgYI
        KoZIzj0EAwIDSQAwRgIhAOHydICk0kF3tycb/2XdodSHqQXuO6mS+A2TQptoRN7R
        AiEA3VPqGWFjePy7jaGvrjwK4VohMSP1mi4dD1Nn/On53p0=
        -----END CERTIFICATE-----
        """);

    private final HostPort hosts;
    private final Clock clock;
    private final Set<Address> staged = new HashSet<>();
    private final Set<Address> renewed = new HashSet<>();

    public HostsWithCertificates(HostPort hosts, Clock clock) {
        this.hosts = hosts;
        this.clock = clock;
    }

    public int countRenewed() {
        return renewed.size();
    }

    private static CertificateChain parse(String pem) {
        return CertificateChain.parse(pem).orElseThrow();
    }

    @Override
    public HostPort hosts() {
        return hosts;
    }

    @Override
    public Optional<HostCertificates> readCertificates(
            HostView.Reached host, List<Url> peers, boolean callsItself, Duration deadline) {
        var current = renewed.contains(host.address()) ? NEW : OLD;
        var next = staged.contains(host.address())
                ? Optional.of(file(FILE + TlsFiles.STAGED_SUFFIX, NEW))
                : Optional.<CertificateFile>empty();
        var pairs = Stream.of(Use.SERVER, Use.PEER)
                .map(use -> new HostCertificates.KeyPair(
                        new TlsFiles.KeyPairPaths(use, FILE, KEY), file(FILE, current), next))
                .toList();
        var authority = new Credentials.Pem("/etc/etcd/tls/ca.crt", Optional.of(CA));
        var isRunning = host.unit().filter(HostView.UnitFacts::running).isPresent();
        var shown = isRunning ? Map.of(Use.SERVER, current, Use.PEER, current) : Map.<Use, CertificateChain>of();
        var connections = new HostCertificates.Connections(shown, Optional.empty(), List.of(), Optional.empty());
        return Optional.of(new HostCertificates(
                clock.now(),
                pairs,
                Map.of(Use.CLIENT, authority, Use.PEER, authority),
                Optional.empty(),
                false,
                Map.of(),
                false,
                connections,
                Map.of(),
                Map.of()));
    }

    private static CertificateFile file(String path, CertificateChain chain) {
        return new CertificateFile(path, KEY, Optional.of(chain), Optional.empty());
    }

    @Override
    public CallOutcome execute(Action.OnHost action, Duration deadline) {
        if (!(action instanceof Action.OnCertificates change)) {
            return hosts.execute(action, deadline);
        }
        var host = action.host();
        if (hosts.observe(host, Optional.empty(), deadline) instanceof HostView.Unreached gone) {
            return new CallOutcome.Refused(gone.why());
        }
        switch (change) {
            case Action.RenewWithCommand _, Action.RenewWithKubeadm _ -> staged.add(host);
            case Action.DiscardCertificates _ -> staged.remove(host);
            case Action.InstallCertificates _ -> {
                if (staged.remove(host)) {
                    renewed.add(host);
                }
            }
            case Action.RestoreCertificates _ -> {
                if (renewed.remove(host)) {
                    staged.add(host);
                }
            }
        }
        return new CallOutcome.Done(List.of());
    }
}
