package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.snapshot.AwsEnvironment;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads `s3` under `copy-to`.
final class S3Section {
    static final String EXAMPLE_URL = "https://s3.eu-central-1.amazonaws.com/BUCKET/PREFIX";
    private static final List<String> KEYS = List.of(
            "url",
            "region",
            "force-path-style",
            "access-key-id",
            "secret-key-file",
            "session-token-file",
            "credentials",
            "ca-file");
    private static final Pattern BUCKET_PATH = Pattern.compile("/([\\w-][\\w.-]*)((?:/[\\w-][\\w.-]*)*)/?");
    private static final Pattern HOST_NAME =
            Pattern.compile("([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?");
    private static final String DEFAULT_REGION = "us-east-1";

    private S3Section() {}

    static SnapshotSettings.S3 read(YamlField field) {
        var section = field.asSection(KEYS);
        var at = section.require("url", EXAMPLE_URL);
        var login = readLogin(section);
        var environment = new AwsEnvironment(System.getenv());
        var namedRegion = section.find("region").map(named -> readHeaderValue(named, "eu-central-1"));
        var isShort = at.asText(EXAMPLE_URL).startsWith("s3://");
        var chosenRegion = isShort ? namedRegion.or(environment::region) : namedRegion;
        var url = isShort
                ? expandS3Url(at, environment, chosenRegion.orElse(DEFAULT_REGION))
                : URI.create(at.asUrl("https", "http"));
        var host = S3Host.parse(url.getHost());
        // A bucket with its own address and key may have nothing to do with the machine's AWS account.
        var region = chosenRegion
                .or(host::region)
                .or(() -> environment.region().filter(_ -> login instanceof SnapshotSettings.AwsProvider))
                .orElse(DEFAULT_REGION);
        var path = BUCKET_PATH.matcher(host.bucket().map(name -> "/" + name).orElse("") + url.getRawPath());
        if (!path.matches() || url.getRawQuery() != null) {
            throw at.error(
                    "not the address of a bucket; write " + EXAMPLE_URL + ", with letters, digits, dots and dashes");
        }
        var bucket = path.group(1);
        // A provider's wildcard certificate does not cover a bucket with dots.
        var isPathStyle = section.read(
                "force-path-style", YamlField::asBoolean, host.bucket().isEmpty() || bucket.contains("."));
        var hostName =
                isPathStyle ? host.endpoint() : bucket + "." + host.endpoint().toLowerCase(Locale.ROOT);
        if (!isPathStyle && !HOST_NAME.matcher(hostName).matches()) {
            throw at.error(hostName + " is not a valid host name for the bucket; write force-path-style: true");
        }
        // The signature covers the Host header, and Java leaves the usual port out of that.
        var isUsualPort = url.getPort() == (url.getScheme().equals("https") ? 443 : 80) || url.getPort() < 0;
        return new SnapshotSettings.S3(
                URI.create(url.getScheme() + "://" + hostName + (isUsualPort ? "" : ":" + url.getPort())),
                bucket,
                isPathStyle,
                path.group(2).isEmpty() ? "" : path.group(2).substring(1) + "/",
                region,
                login,
                section.find("ca-file").map(file -> SecretFile.readableFile(file, "company-ca.pem")));
    }

    private static URI expandS3Url(YamlField field, AwsEnvironment environment, String region) {
        var path = field.asText(EXAMPLE_URL).substring("s3:/".length());
        if (!BUCKET_PATH.matcher(path).matches()) {
            throw field.error("not the address of a bucket; write s3://BUCKET/PREFIX");
        }
        try {
            return environment.endpoint("s3", region).resolve(path);
        } catch (IOException e) {
            throw field.error(e.getMessage() + "; correct it, or write " + EXAMPLE_URL);
        }
    }

    private static SnapshotSettings.S3Login readLogin(YamlSection section) {
        var chosen = section.find("credentials");
        if (Stream.of("access-key-id", "secret-key-file", "session-token-file")
                .allMatch(key -> section.find(key).isEmpty())) {
            return new SnapshotSettings.AwsProvider(
                    chosen.map(S3Section::readCredentialSource).orElse(AwsEnvironment.CredentialKind.ENVIRONMENT));
        }
        if (chosen.isPresent()) {
            throw chosen.get()
                    .error("an access key is configured too; write either credentials, or access-key-id and"
                            + " secret-key-file");
        }
        return new SnapshotSettings.AccessKey(
                readHeaderValue(section.require("access-key-id", "AKIA..."), "AKIA..."),
                section.requireSecretFile("secret-key-file", "s3-secret"),
                section.find("session-token-file").map(file -> SecretFile.of(file, "s3-token")));
    }

    private static AwsEnvironment.CredentialKind readCredentialSource(YamlField field) {
        var wanted = "environment, web-identity, container or instance-role";
        return Stream.of(AwsEnvironment.CredentialKind.values())
                .filter(credentialKind -> credentialKind.configValue().equalsIgnoreCase(field.asText(wanted)))
                .findFirst()
                .orElseThrow(() -> field.error("not a source of credentials; write " + wanted));
    }

    /// It goes into a header.
    private static String readHeaderValue(YamlField field, String example) {
        var text = field.asText(example);
        if (!text.matches("[!-~]{1,256}")) {
            throw field.error("not one word; write " + example);
        }
        return text;
    }
}
