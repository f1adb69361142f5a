package dev.quorate.snapshot;

import java.net.URI;
import java.nio.file.Path;

/// Where the key to a bucket comes from. Making one contacts nobody.
public sealed interface CredentialSource {

    /// Returns the name that people see.
    String name();

    /// Files or variables. They are read for each request, so another program may rotate them.
    record Stored(String name, S3Bucket.IoSupplier<S3AccessKey> key) implements CredentialSource {}

    record WebIdentity(URI sts, String role, String session, Path tokenFile) implements CredentialSource {
        @Override
        public String name() {
            return "the web identity for " + role;
        }
    }

    /// ECS, and EKS Pod Identity. `authorization` may be empty.
    record Container(URI url, S3Bucket.IoSupplier<String> authorization) implements CredentialSource {
        @Override
        public String name() {
            return "the container's role";
        }
    }

    record InstanceRole(URI service) implements CredentialSource {
        @Override
        public String name() {
            return "the instance role";
        }
    }
}
