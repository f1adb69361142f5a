package dev.quorate.core.network;

import com.hierynomus.asn1.ASN1InputStream;
import com.hierynomus.asn1.ASN1OutputStream;
import com.hierynomus.asn1.ASN1ParseException;
import com.hierynomus.asn1.encodingrules.der.DERDecoder;
import com.hierynomus.asn1.encodingrules.der.DEREncoder;
import com.hierynomus.asn1.types.constructed.ASN1Sequence;
import com.hierynomus.asn1.types.primitive.ASN1Integer;
import com.hierynomus.asn1.types.string.ASN1OctetString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the private key of a client certificate. Java accepts only PKCS#8, but kubeadm and cfssl write PKCS#1 (`RSA
/// PRIVATE KEY`) or SEC 1 (`EC PRIVATE KEY`). PKCS#8 is the same bytes after an algorithm identifier, which the
/// certificate has.
public final class PrivateKeys {

    private static final Pattern KEY_PEM =
            Pattern.compile("-----BEGIN (?:\\w+ )?PRIVATE KEY-----([A-Za-z0-9+/=\\s]++)-----END");

    private PrivateKeys() {}

    /// Returns the first key in a PEM text. Like etcdctl and kubectl, it goes by the key's content and not by its
    /// label. It does not check that the key belongs to the certificate.
    public static PrivateKey parse(String pem, PublicKey certificateKey) throws GeneralSecurityException {
        var bytes = decodeFirstKey(pem);
        var factory = KeyFactory.getInstance(certificateKey.getAlgorithm());
        try {
            return factory.generatePrivate(new PKCS8EncodedKeySpec(bytes));
        } catch (InvalidKeySpecException _) {
            return factory.generatePrivate(new PKCS8EncodedKeySpec(wrapInPkcs8(bytes, certificateKey)));
        }
    }

    private static byte[] decodeFirstKey(String pem) throws InvalidKeySpecException {
        var block = KEY_PEM.matcher(pem);
        if (!block.find()) {
            throw new InvalidKeySpecException("no private key as PEM");
        }
        try {
            return Base64.getMimeDecoder().decode(block.group(1));
        } catch (IllegalArgumentException e) {
            throw new InvalidKeySpecException("the private key is not Base64", e);
        }
    }

    /// The algorithm identifier is the first element of the public key's sequence.
    private static byte[] wrapInPkcs8(byte[] key, PublicKey certificateKey) throws InvalidKeySpecException {
        var wrapped = new ByteArrayOutputStream();
        try (var in = new ASN1InputStream(new DERDecoder(), certificateKey.getEncoded());
                var out = new ASN1OutputStream(new DEREncoder(), wrapped)) {
            ASN1Sequence publicKey = in.readObject();
            out.writeObject(new ASN1Sequence(List.of(new ASN1Integer(0), publicKey.get(0), new ASN1OctetString(key))));
        } catch (IOException | ASN1ParseException e) {
            throw new InvalidKeySpecException("the certificate's key is not DER", e);
        }
        return wrapped.toByteArray();
    }
}
