package dev.quorate.snapshot;

import dev.quorate.core.network.Network;
import dev.quorate.core.network.WholeFile;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.snapshot.S3Bucket.IoSupplier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/// Where the key to a bucket comes from. Making one contacts nobody.
///
/// - `name`: what people see
/// - `provider`: is asked for each request, so another program may rotate the files
public record AwsCredentialSource(String name, IoSupplier<AwsCredentialsProvider> provider) {
    private static final String TOKEN_FILE_VAR = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String CONTAINER_URI_VAR = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
    private static final String METADATA_URL_VAR = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
    private static final String SHARED_FILE_VAR = "AWS_SHARED_CREDENTIALS_FILE";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_FILE_BYTES = 1 << 20;

    /// `token` gives the session token of a temporary key, or an empty text.
    public static AwsCredentialSource ofKey(
            String name, String id, IoSupplier<String> secret, IoSupplier<String> token) {
        return new AwsCredentialSource(name, () -> provideKey(id, secret.read(), token.read()));
    }

    /// `region` is the bucket's.
    public static AwsCredentialSource of(
            AwsEnvironment.CredentialKind kind, AwsEnvironment environment, String region, IoSupplier<Network> network)
            throws IOException {
        return switch (kind) {
            case ENVIRONMENT -> findFirst(environment, region, network);
            case WEB_IDENTITY -> ofWebIdentity(environment, region, network.read());
            case CONTAINER -> ofContainer(environment);
            case INSTANCE_ROLE -> ofInstanceRole(environment);
        };
    }

    /// Unlike the SDK's default chain, this never falls back to a metadata service: a bot whose keys were
    /// forgotten must not act with the rights of its machine.
    private static AwsCredentialSource findFirst(AwsEnvironment environment, String region, IoSupplier<Network> network)
            throws IOException {
        if (environment.hasVariable("AWS_ACCESS_KEY_ID") || environment.hasVariable("AWS_SECRET_ACCESS_KEY")) {
            return ofKey(
                    "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
                    environment.requireVariable("AWS_ACCESS_KEY_ID"),
                    () -> environment.requireVariable("AWS_SECRET_ACCESS_KEY"),
                    () -> environment.findVariable("AWS_SESSION_TOKEN").orElse(""));
        }
        if (environment.hasVariable(TOKEN_FILE_VAR)) {
            return ofWebIdentity(environment, region, network.read());
        }
        if (environment.hasVariable(SHARED_FILE_VAR)) {
            var file = Path.of(environment.requireVariable(SHARED_FILE_VAR));
            var profile = environment.findVariable("AWS_PROFILE").orElse("default");
            return new AwsCredentialSource("the profile " + profile + " in " + file, () -> readProfile(file, profile));
        }
        if (environment.hasVariable(CONTAINER_URI_VAR)) {
            return ofContainer(environment);
        }
        if (environment.hasVariable(METADATA_URL_VAR)) {
            return ofInstanceRole(environment);
        }
        throw new IOException(
                "I have no credentials for S3. Write `access-key-id` and `secret-key-file`, or `credentials:"
                        + " instance-role` on EC2, or `credentials: container` on ECS, or set AWS_ACCESS_KEY_ID or "
                        + TOKEN_FILE_VAR);
    }

    /// Takes only a key from the profile. The SDK's provider would also run its `credential_process`.
    private static AwsCredentialsProvider readProfile(Path file, String profile) throws IOException {
        // The SDK takes an indented line for the rest of the line before it.
        var text = readText(file).lines().map(String::strip).collect(Collectors.joining("\n"));
        var values = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        try {
            var profiles = ProfileFile.builder()
                    .type(ProfileFile.Type.CREDENTIALS)
                    .content(text)
                    .build();
            profiles.profile(profile).ifPresent(found -> values.putAll(found.properties()));
        } catch (IllegalArgumentException e) {
            // It names the line, and does not quote it.
            throw new IOException(e.getMessage(), e);
        }
        return provideKey(
                values.getOrDefault("aws_access_key_id", ""),
                values.getOrDefault("aws_secret_access_key", ""),
                values.getOrDefault("aws_session_token", ""));
    }

    private static AwsCredentialsProvider provideKey(String id, String secret, String token) throws IOException {
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IOException("the key id or the secret is missing");
        }
        return StaticCredentialsProvider.create(
                token.isEmpty()
                        ? AwsBasicCredentials.create(id, secret)
                        : AwsSessionCredentials.create(id, secret, token));
    }

    private static AwsCredentialSource ofWebIdentity(AwsEnvironment environment, String bucketRegion, Network network)
            throws IOException {
        var role = environment.requireVariable("AWS_ROLE_ARN");
        var tokenFile = Path.of(environment.requireVariable(TOKEN_FILE_VAR));
        var region = environment.region().orElse(bucketRegion);
        var sts = AwsClients.configure(StsClient.builder(), region)
                .endpointOverride(environment.endpoint("sts", region))
                .httpClient(new AwsTransport(network, NetworkDeadline.of(TIMEOUT)))
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
        var provider = StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(sts)
                .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                        .roleArn(role)
                        .roleSessionName(environment
                                .findVariable("AWS_ROLE_SESSION_NAME")
                                .orElse("quorate"))
                        .webIdentityToken(readText(tokenFile).strip())
                        .build())
                .build();
        return new AwsCredentialSource("the web identity for " + role, () -> provider);
    }

    /// ECS, and EKS Pod Identity. The SDK reads the address from the process's environment.
    private static AwsCredentialSource ofContainer(AwsEnvironment environment) {
        var tokenFile = environment
                .findVariable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE")
                .map(Path::of);
        var provider = ContainerCredentialsProvider.create();
        return new AwsCredentialSource("the container's role", () -> {
            // Left to itself, the SDK would send the file's line end too. It takes a token in no other way.
            tokenFile.ifPresent(file -> System.setProperty(
                    SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN.property(),
                    readText(file).strip()));
            return provider;
        });
    }

    private static AwsCredentialSource ofInstanceRole(AwsEnvironment environment) throws IOException {
        if (environment.findVariable("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")) {
            throw new IOException("AWS_EC2_METADATA_DISABLED forbids me to use the instance role");
        }
        // The SDK takes these two settings only from a profile or from the process's environment.
        var settings = ProfileFile.builder()
                .type(ProfileFile.Type.CONFIGURATION)
                .content("""
                    [default]
                    ec2_metadata_v1_disabled = true
                    metadata_service_timeout = %d
                    """.formatted(NetworkDeadline.of(TIMEOUT).toSeconds()));
        var provider = InstanceProfileCredentialsProvider.builder()
                .profileFile(settings.build())
                .profileName("default");
        var url = environment.findVariable(METADATA_URL_VAR);
        if (url.isPresent()) {
            var service = AwsEnvironment.parseSafeUrl(METADATA_URL_VAR, url.get());
            provider.endpoint(service.getScheme() + "://" + service.getRawAuthority());
        }
        var built = provider.build();
        return new AwsCredentialSource("the instance role", () -> built);
    }

    /// Unchecked, because the SDK's callbacks are.
    private static String readText(Path file) {
        try {
            return WholeFile.readText(file, MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
