package dev.quorate.core.cluster.certificates;

import dev.quorate.core.cluster.members.Address;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The certificates of one file or one handshake: a leaf and what links it to its authority, or a bundle of
/// authorities. Apart from the signatures, its methods tell of the first.
public record CertificateChain(List<X509Certificate> all) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final String ANY_USAGE_OID = "2.5.29.37.0";
    private static final String SERVER_AUTH_OID = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=([^,]+)");
    private static final Pattern PEM_BLOCK =
            Pattern.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

    public CertificateChain {
        all = List.copyOf(all);
        if (all.isEmpty()) {
            throw new IllegalArgumentException("a chain has a certificate");
        }
    }

    /// Reads the certificates in a PEM text and skips the rest, such as a key. Empty if there is none or one is
    /// broken.
    public static Optional<CertificateChain> parse(String pem) {
        try {
            var factory = CertificateFactory.getInstance("X.509");
            var found = new ArrayList<X509Certificate>();
            for (var block = PEM_BLOCK.matcher(pem); block.find(); ) {
                found.add((X509Certificate) factory.generateCertificate(
                        new ByteArrayInputStream(block.group().getBytes(StandardCharsets.US_ASCII))));
            }
            return found.isEmpty() ? Optional.empty() : Optional.of(new CertificateChain(found));
        } catch (CertificateException _) {
            return Optional.empty();
        }
    }

    public X509Certificate leaf() {
        return all.getFirst();
    }

    public Instant from() {
        return leaf().getNotBefore().toInstant();
    }

    public Instant until() {
        return leaf().getNotAfter().toInstant();
    }

    public String subject() {
        return leaf().getSubjectX500Principal().getName();
    }

    public Optional<String> commonName() {
        return COMMON_NAME.matcher(subject()).results().findFirst().map(found -> found.group(1));
    }

    /// Tells these certificates from all others.
    public String joinSignatures() {
        return all.stream()
                .map(one -> HexFormat.of().formatHex(one.getSignature()))
                .collect(Collectors.joining(" "));
    }

    /// Says what etcd or its clients refuse in a chain whose signatures are right.
    public Optional<String> findFlaw() {
        var keyUsage = leaf().getKeyUsage();
        if (keyUsage != null && !keyUsage[0]) {
            return Optional.of("lacks the key usage digitalSignature");
        }
        if (all.stream().anyMatch(X509Certificate::hasUnsupportedCriticalExtension)) {
            return Optional.of("has an unknown critical extension");
        }
        var signed = all.stream()
                .filter(one -> !one.getSubjectX500Principal().equals(one.getIssuerX500Principal()))
                .toList();
        if (signed.stream().anyMatch(one -> one.getSigAlgName().matches("(SHA1|MD5)with.*"))) {
            return Optional.of("is signed with SHA-1 or MD5");
        }
        return signed.stream().anyMatch(one -> !one.equals(leaf()) && one.getBasicConstraints() < 0)
                ? Optional.of("has a certificate in its chain that is not a CA certificate")
                : Optional.empty();
    }

    public String issuer() {
        return leaf().getIssuerX500Principal().getName();
    }

    /// Returns each certificate as a chain of its own.
    public List<CertificateChain> each() {
        return all.stream().map(one -> new CertificateChain(List.of(one))).toList();
    }

    /// Whether signatures lead from the leaf to one of these authorities. Dates do not count here.
    public boolean isSignedBy(CertificateChain authorities) {
        for (var at = 0; at < all.size(); at++) {
            var link = all.get(at);
            if (authorities.all.stream().anyMatch(one -> one.equals(link) || hasSigned(one, link))) {
                return true;
            }
            if (at + 1 < all.size() && !hasSigned(all.get(at + 1), link)) {
                return false;
            }
        }
        return false;
    }

    /// Returns the authority of this bundle whose expiry is the first to harm one of these certificates. One that
    /// was signed again counts with its later date. If none has signed them, returns the one that lasts longest.
    public CertificateChain reliedOnBy(List<CertificateChain> signed) {
        var byEnd = Comparator.comparing(CertificateChain::until);
        return signed.stream()
                .flatMap(chain -> each().stream().filter(chain::isSignedBy).max(byEnd).stream())
                .min(byEnd)
                .orElseGet(() -> Collections.max(each(), byEnd));
    }

    private static boolean hasSigned(X509Certificate authority, X509Certificate signed) {
        try {
            signed.verify(authority.getPublicKey());
            return authority.getSubjectX500Principal().equals(signed.getIssuerX500Principal());
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /// The host names and addresses that it is for; none where it only has a common name.
    public List<String> names() {
        return Stream.concat(readAltNames(DNS_NAME), readAltNames(IP_ADDRESS)).toList();
    }

    public boolean isFor(String host) {
        return readAltNames(Address.parseIpLiteral(host).isPresent() ? IP_ADDRESS : DNS_NAME)
                .anyMatch(name -> matchesHost(name, host));
    }

    /// Whether a name in a certificate matches the host. Addresses are compared by value, and match no wildcard.
    public static boolean matchesHost(String name, String host) {
        if (Address.parseIpLiteral(host).isPresent()) {
            return Address.parseIpLiteral(name).equals(Address.parseIpLiteral(host));
        }
        var dot = host.indexOf('.');
        return name.equalsIgnoreCase(host) || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
    }

    private Stream<String> readAltNames(int kind) {
        try {
            return Stream.ofNullable(leaf().getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> name.getFirst().equals(kind))
                    .map(name -> String.valueOf(name.get(1)));
        } catch (CertificateParsingException _) {
            return Stream.empty();
        }
    }

    public boolean servesClient() {
        return allowsUsage(CLIENT_AUTH_OID);
    }

    public boolean servesServer() {
        return allowsUsage(SERVER_AUTH_OID);
    }

    /// A certificate that lists no usage allows all.
    private boolean allowsUsage(String usage) {
        try {
            var listed = leaf().getExtendedKeyUsage();
            return listed == null || listed.contains(usage) || listed.contains(ANY_USAGE_OID);
        } catch (CertificateParsingException _) {
            return true;
        }
    }

    @Override
    public String toString() {
        return subject() + " by " + issuer() + " for " + names() + ", " + from() + " to " + until();
    }
}
