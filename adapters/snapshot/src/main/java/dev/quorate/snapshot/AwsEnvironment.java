package dev.quorate.snapshot;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads AWS's standard environment variables. It uses no class of AWS's SDK, because a bot without S3 asks it
/// too.
public final class AwsEnvironment {
    /// Plain HTTP to these does not leave the machine: loopback, and the metadata service of EC2.
    private static final Set<String> LOCAL_HOSTS =
            Set.of("localhost", "127.0.0.1", "[::1]", "169.254.169.254", "[fd00:ec2::254]");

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

    static URI parseSafeUrl(String origin, String text) throws IOException {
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

    boolean hasVariable(String name) {
        return findVariable(name).isPresent();
    }

    String requireVariable(String name) throws IOException {
        return findVariable(name)
                .orElseThrow(() -> new IOException("the environment variable " + name + " is not set"));
    }

    Optional<String> findVariable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
