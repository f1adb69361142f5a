package dev.quorate.snapshot;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads AWS's standard environment variables, and contacts nobody. Unlike AWS's SDKs it never falls back to a
/// metadata service: a bot whose keys were forgotten must not act with the rights of its machine.
public final class AwsEnvironment {
    private static final String TOKEN_FILE_VAR = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String CONTAINER_URI_VAR = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
    private static final String METADATA_URL_VAR = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
    private static final String SHARED_FILE_VAR = "AWS_SHARED_CREDENTIALS_FILE";
    private static final String EC2_HOST = "169.254.169.254";
    private static final String EC2_IPV6_HOST = "[fd00:ec2::254]";
    private static final String ECS_HOST = "169.254.170.2";

    /// Plain HTTP to these does not leave the machine.
    private static final Set<String> LOCAL_HOSTS = Set.of(
            "localhost", "127.0.0.1", "[::1]", EC2_HOST, EC2_IPV6_HOST, ECS_HOST, "169.254.170.23", "[fd00:ec2::23]");

    /// The values of `credentials` in the configuration.
    public enum CredentialKind {
        ENVIRONMENT,
        WEB_IDENTITY,
        CONTAINER,
        INSTANCE_ROLE;

        public String configValue() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Map<String, String> variables;

    public AwsEnvironment(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    public Optional<String> region() {
        return findVariable("AWS_REGION").or(() -> findVariable("AWS_DEFAULT_REGION"));
    }

    public Optional<Path> caBundle() {
        return findVariable("AWS_CA_BUNDLE").map(Path::of);
    }

    /// The values that must appear in no message.
    public List<String> secrets() {
        return Stream.of("AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_CONTAINER_AUTHORIZATION_TOKEN")
                .flatMap(name -> findVariable(name).stream())
                .toList();
    }

    /// `service` is `s3` or `sts`.
    public URI endpoint(String service, String region) throws IOException {
        for (var name : List.of("AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT), "AWS_ENDPOINT_URL")) {
            if (hasVariable(name)) {
                return parseSafeUrl(name, requireVariable(name));
            }
        }
        if (!region.matches("[a-z0-9-]+")) {
            throw new IOException("the region is not one of AWS, such as eu-central-1");
        }
        return parseSafeUrl(
                "the region",
                "https://" + service + "." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : ""));
    }

    /// `region` is the bucket's.
    public CredentialSource credentialSource(CredentialKind credentialKind, String region) throws IOException {
        return switch (credentialKind) {
            case ENVIRONMENT -> findFirstSource(region);
            case WEB_IDENTITY -> webIdentitySource(region);
            case CONTAINER -> containerSource();
            case INSTANCE_ROLE -> instanceRoleSource();
        };
    }

    private CredentialSource findFirstSource(String region) throws IOException {
        if (hasVariable("AWS_ACCESS_KEY_ID") || hasVariable("AWS_SECRET_ACCESS_KEY")) {
            var key = new S3AccessKey(
                    requireVariable("AWS_ACCESS_KEY_ID"),
                    requireVariable("AWS_SECRET_ACCESS_KEY"),
                    findVariable("AWS_SESSION_TOKEN").orElse(""),
                    Optional.empty());
            return new CredentialSource.Stored("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY", () -> key);
        }
        if (hasVariable(TOKEN_FILE_VAR)) {
            return webIdentitySource(region);
        }
        if (hasVariable(SHARED_FILE_VAR)) {
            var file = Path.of(requireVariable(SHARED_FILE_VAR));
            var profile = findVariable("AWS_PROFILE").orElse("default");
            return new CredentialSource.Stored(
                    "the profile " + profile + " in " + file, () -> readProfile(file, profile));
        }
        if (hasVariable(CONTAINER_URI_VAR)) {
            return containerSource();
        }
        if (hasVariable(METADATA_URL_VAR)) {
            return instanceRoleSource();
        }
        throw new IOException(
                "I have no credentials for S3. Write `access-key-id` and `secret-key-file`, or `credentials:"
                        + " instance-role` on EC2, or `credentials: container` on ECS, or set AWS_ACCESS_KEY_ID or "
                        + TOKEN_FILE_VAR);
    }

    private static S3AccessKey readProfile(Path file, String profile) throws IOException {
        var values = new HashMap<String, String>();
        var isInside = false;
        for (var line : Files.readString(file).replace("\uFEFF", "").lines().toList()) {
            var pair = line.split("=", 2);
            if (line.strip().startsWith("[")) {
                isInside = line.strip().startsWith("[" + profile + "]");
            } else if (isInside && pair.length == 2) {
                values.put(pair[0].strip().toLowerCase(Locale.ROOT), pair[1].strip());
            }
        }
        return new S3AccessKey(
                values.getOrDefault("aws_access_key_id", ""),
                values.getOrDefault("aws_secret_access_key", ""),
                values.getOrDefault("aws_session_token", ""),
                Optional.empty());
    }

    private CredentialSource webIdentitySource(String region) throws IOException {
        return new CredentialSource.WebIdentity(
                endpoint("sts", region().orElse(region)),
                requireVariable("AWS_ROLE_ARN"),
                findVariable("AWS_ROLE_SESSION_NAME").orElse("quorate"),
                Path.of(requireVariable(TOKEN_FILE_VAR)));
    }

    private CredentialSource containerSource() throws IOException {
        var relative = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
        var file = findVariable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE").map(Path::of);
        return new CredentialSource.Container(
                hasVariable(CONTAINER_URI_VAR)
                        ? parseSafeUrl(CONTAINER_URI_VAR, requireVariable(CONTAINER_URI_VAR))
                        : parseSafeUrl(relative, "http://" + ECS_HOST + requireVariable(relative)),
                () -> file.isPresent()
                        ? Files.readString(file.get()).strip()
                        : findVariable("AWS_CONTAINER_AUTHORIZATION_TOKEN").orElse(""));
    }

    private CredentialSource instanceRoleSource() throws IOException {
        if (findVariable("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")) {
            throw new IOException("AWS_EC2_METADATA_DISABLED forbids me to use the instance role");
        }
        var host =
                findVariable(METADATA_URL_VAR + "_MODE").orElse("").equalsIgnoreCase("IPv6") ? EC2_IPV6_HOST : EC2_HOST;
        return new CredentialSource.InstanceRole(
                parseSafeUrl(METADATA_URL_VAR, findVariable(METADATA_URL_VAR).orElse("http://" + host)));
    }

    private static URI parseSafeUrl(String origin, String text) throws IOException {
        try {
            var url = new URI(text);
            if (url.getHost() != null
                    && url.getRawUserInfo() == null
                    && url.getPort() <= 0xffff
                    && ("https".equals(url.getScheme())
                            || ("http".equals(url.getScheme()) && LOCAL_HOSTS.contains(url.getHost())))) {
                return url;
            }
        } catch (URISyntaxException _) {
            // Its message quotes the text, which may hold a password.
        }
        throw new IOException(origin + " must give an https URL without a login, or an http URL on this machine");
    }

    private boolean hasVariable(String name) {
        return findVariable(name).isPresent();
    }

    private String requireVariable(String name) throws IOException {
        return findVariable(name)
                .orElseThrow(() -> new IOException("the environment variable " + name + " is not set"));
    }

    private Optional<String> findVariable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
