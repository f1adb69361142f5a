package dev.quorate.host.ssh;

import java.io.IOException;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/// Offers a certificate or a key of an agent, and signs if the host would take it. sshj's own methods sign for an RSA
/// certificate with SHA-1, which OpenSSH refuses since 8.8.
final class PublicKeyAuth extends AbstractAuthMethod {
    static final String RSA_WITH_SHA_2 = "rsa-sha2-512";
    private static final String CERTIFICATE_SUFFIX = "-cert-v01@openssh.com";

    private final byte[] blob;
    private final Signer signer;

    interface Signer {
        /// Returns the signature with its algorithm, as SSH encodes it.
        byte[] sign(String algorithm, byte[] data) throws IOException;
    }

    /// `blob` is the public key or the certificate, as SSH encodes it.
    PublicKeyAuth(byte[] blob, Signer signer) {
        super("publickey");
        this.blob = blob.clone();
        this.signer = signer;
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return buildRequest(false);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        var request = buildRequest(true);
        var signed = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            request.putString(signer.sign(algorithm().replace(CERTIFICATE_SUFFIX, ""), signed));
        } catch (IOException e) {
            throw new UserAuthException(e);
        }
        params.getTransport().write(request);
    }

    private SSHPacket buildRequest(boolean isSigned) throws UserAuthException {
        return super.buildReq().putBoolean(isSigned).putString(algorithm()).putString(blob);
    }

    private String algorithm() throws UserAuthException {
        try {
            return new Buffer.PlainBuffer(blob).readString().replace("ssh-rsa", RSA_WITH_SHA_2);
        } catch (Buffer.BufferException e) {
            throw new UserAuthException(e);
        }
    }
}
