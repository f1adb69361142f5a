package dev.quorate.runbooks.renew;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A certificate that is yet to be signed. Its days count from the time of a scene.
public final class TestCertificate {
    static final Authority CA = new Authority("etcd-ca", key());

    /// It has the name of the cluster's, as a second one from kubeadm would.
    static final Authority OTHER_CA = new Authority("etcd-ca", key());

    String name;
    List<String> names;
    List<KeyPurposeId> usages = List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
    int keyUsage = KeyUsage.digitalSignature;
    int from = -400;
    int until;
    Authority signer = CA;
    boolean hasUnknownExtension;
    String algorithm = "SHA256withECDSA";

    /// What follows it in its file.
    List<CertificateChain> links = List.of();

    record Authority(String name, KeyPair key) {
        CertificateChain selfSigned(int until) {
            return signedBy(this, until);
        }

        CertificateChain signedBy(Authority above, int until) {
            var draft = new TestCertificate(name, List.of(), until);
            draft.signer = above;
            return draft.sign(key, true);
        }
    }

    TestCertificate(String name, List<String> names, int until) {
        this.name = name;
        this.names = names;
        this.until = until;
    }

    static TestCertificate ofMember(int number, int until) {
        return new TestCertificate("node" + number, List.of("10.0.1." + number, "etcd.example"), until);
    }

    /// Returns a member's certificate with this validity.
    public static CertificateChain ofMember(int number, int from, int until) {
        return ofMember(number, until).signed(draft -> draft.from = from);
    }

    static KeyPair key() {
        try {
            return KeyPairGenerator.getInstance("EC").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    CertificateChain signed(Consumer<TestCertificate> change) {
        change.accept(this);
        return signed();
    }

    CertificateChain signed() {
        return sign(CA.key(), false);
    }

    private CertificateChain sign(KeyPair own, boolean isAuthority) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    new X500Name("CN=" + signer.name()),
                    BigInteger.ONE,
                    Date.from(Scene.AT.plus(Duration.ofDays(from))),
                    Date.from(Scene.AT.plus(Duration.ofDays(until))),
                    new X500Name("CN=" + name),
                    own.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
            if (!isAuthority) {
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(keyUsage));
                builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(usages.toArray(KeyPurposeId[]::new)));
            }
            if (hasUnknownExtension) {
                builder.addExtension(new ASN1ObjectIdentifier("1.2.3.4"), true, DERNull.INSTANCE);
            }
            if (!names.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(names.stream()
                                .map(one -> new GeneralName(
                                        one.matches("[\\d.]+") ? GeneralName.iPAddress : GeneralName.dNSName, one))
                                .toArray(GeneralName[]::new)));
            }
            var leaf = new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm)
                            .build(signer.key().getPrivate())));
            return new CertificateChain(
                    Stream.concat(Stream.of(leaf), links.stream().map(CertificateChain::leaf))
                            .toList());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }
}
