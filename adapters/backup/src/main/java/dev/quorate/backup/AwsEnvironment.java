package dev.quorate.backup;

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
    private static final String WEB_TOKEN = "AWS_WEB_IDENTITY_TOKEN_FILE";
    private static final String CONTAINER = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
    private static final String METADATA = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
    private static final String SHARED_FILE = "AWS_SHARED_CREDENTIALS_FILE";
    private static final String EC2 = "169.254.169.254";
    private static final String EC2_IPV6 = "[fd00:ec2::254]";
    private static final String ECS = "169.254.170.2";

    /// Plain HTTP to these does not leave the machine.
    private static final Set<String> LOCAL =
            Set.of("localhost", "127.0.0.1", "[::1]", EC2, EC2_IPV6, ECS, "169.254.170.23", "[fd00:ec2::23]");

    /// The values of `credentials` in the configuration.
    public enum Choice {
        ENVIRONMENT,
        WEB_IDENTITY,
        CONTAINER,
        INSTANCE_ROLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Map<String, String> variables;

    public AwsEnvironment(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    public Optional<String> region() {
        return find("AWS_REGION").or(() -> find("AWS_DEFAULT_REGION"));
    }

    public Optional<Path> caBundle() {
        return find("AWS_CA_BUNDLE").map(Path::of);
    }

    /// The values that must appear in no message.
    public List<String> secrets() {
        return Stream.of("AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_CONTAINER_AUTHORIZATION_TOKEN")
                .flatMap(name -> find(name).stream())
                .toList();
    }

    /// `service` is `s3` or `sts`.
    public URI endpoint(String service, String region) throws IOException {
        for (var name : List.of("AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT), "AWS_ENDPOINT_URL")) {
            if (has(name)) {
                return url(name, need(name));
            }
        }
        if (!region.matches("[a-z0-9-]+")) {
            throw new IOException("the region is not one of AWS, such as eu-central-1");
        }
        return url(
                "the region",
                "https://" + service + "." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : ""));
    }

    /// `region` is the bucket's.
    public CredentialSource source(Choice choice, String region) throws IOException {
        return switch (choice) {
            case ENVIRONMENT -> firstNamed(region);
            case WEB_IDENTITY -> webIdentity(region);
            case CONTAINER -> container();
            case INSTANCE_ROLE -> instanceRole();
        };
    }

    private CredentialSource firstNamed(String region) throws IOException {
        if (has("AWS_ACCESS_KEY_ID") || has("AWS_SECRET_ACCESS_KEY")) {
            var key = new AccessKey(
                    need("AWS_ACCESS_KEY_ID"),
                    need("AWS_SECRET_ACCESS_KEY"),
                    find("AWS_SESSION_TOKEN").orElse(""));
            return new CredentialSource.Stored("AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY", () -> key);
        }
        if (has(WEB_TOKEN)) {
            return webIdentity(region);
        }
        if (has(SHARED_FILE)) {
            var file = Path.of(need(SHARED_FILE));
            var profile = find("AWS_PROFILE").orElse("default");
            return new CredentialSource.Stored("the profile " + profile + " in " + file, () -> profile(file, profile));
        }
        if (has(CONTAINER)) {
            return container();
        }
        if (has(METADATA)) {
            return instanceRole();
        }
        throw new IOException(
                "I have no credentials for S3. Write `access-key-id` and `secret-key-file`, or `credentials:"
                        + " instance-role` on EC2, or `credentials: container` on ECS, or set AWS_ACCESS_KEY_ID or "
                        + WEB_TOKEN);
    }

    private static AccessKey profile(Path file, String profile) throws IOException {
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
        return new AccessKey(
                values.getOrDefault("aws_access_key_id", ""),
                values.getOrDefault("aws_secret_access_key", ""),
                values.getOrDefault("aws_session_token", ""));
    }

    private CredentialSource webIdentity(String region) throws IOException {
        return new CredentialSource.WebIdentity(
                endpoint("sts", region().orElse(region)),
                need("AWS_ROLE_ARN"),
                find("AWS_ROLE_SESSION_NAME").orElse("quorate"),
                Path.of(need(WEB_TOKEN)));
    }

    private CredentialSource container() throws IOException {
        var relative = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
        var file = find("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE").map(Path::of);
        return new CredentialSource.Container(
                has(CONTAINER) ? url(CONTAINER, need(CONTAINER)) : url(relative, "http://" + ECS + need(relative)),
                () -> file.isPresent()
                        ? Files.readString(file.get()).strip()
                        : find("AWS_CONTAINER_AUTHORIZATION_TOKEN").orElse(""));
    }

    private CredentialSource instanceRole() throws IOException {
        if (find("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")) {
            throw new IOException("AWS_EC2_METADATA_DISABLED forbids me to use the instance role");
        }
        var host = find(METADATA + "_MODE").orElse("").equalsIgnoreCase("IPv6") ? EC2_IPV6 : EC2;
        return new CredentialSource.InstanceRole(url(METADATA, find(METADATA).orElse("http://" + host)));
    }

    private static URI url(String origin, String text) throws IOException {
        try {
            var url = new URI(text);
            if (url.getHost() != null
                    && url.getRawUserInfo() == null
                    && url.getPort() <= 0xffff
                    && ("https".equals(url.getScheme())
                            || ("http".equals(url.getScheme()) && LOCAL.contains(url.getHost())))) {
                return url;
            }
        } catch (URISyntaxException _) {
            // Its message quotes the text, which may hold a password.
        }
        throw new IOException(origin + " must give an https URL without a login, or an http URL on this machine");
    }

    private boolean has(String name) {
        return find(name).isPresent();
    }

    private String need(String name) throws IOException {
        return find(name).orElseThrow(() -> new IOException("the environment variable " + name + " is not set"));
    }

    private Optional<String> find(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
