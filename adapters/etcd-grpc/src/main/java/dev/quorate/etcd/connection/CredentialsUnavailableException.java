package dev.quorate.etcd.connection;

import java.io.IOException;
import java.io.Serial;

/// The service that keeps our credentials has not handed them out. That says nothing about them, or about a member.
public final class CredentialsUnavailableException extends TlsContextCache.UnusableFilesException {
    @Serial
    private static final long serialVersionUID = 1;

    public CredentialsUnavailableException(String clause) {
        super(clause, new IOException(clause));
    }
}
