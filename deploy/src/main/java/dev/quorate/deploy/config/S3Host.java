package dev.quorate.deploy.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the host name in an S3 URL says. `endpoint` is that name without the bucket.
record S3Host(String endpoint, Optional<String> bucket, Optional<String> region) {
    private static final String AWS_REGION = "(?<region>[a-z]{2}(?:-[a-z]+){1,2}-\\d)";

    /// Each pattern is a whole endpoint, because whatever precedes it is taken for a bucket.
    private static final List<Pattern> PROVIDERS = Stream.of(
                    "s3(-fips|-accelerate|-accesspoint)?(\\.dualstack)?([.-]" + AWS_REGION
                            + ")?\\.amazonaws\\.com(\\.cn)?",
                    "bucket\\.vpce-[\\w-]+\\.s3\\." + AWS_REGION + "\\.vpce\\.amazonaws\\.com(\\.cn)?",
                    "(s3\\.)?oss-(accelerate(-overseas)?|(?<region>[\\w-]+?)(-internal)?)\\.aliyuncs\\.com",
                    "cos(-internal)?\\.(accelerate|(?<region>[\\w-]+))\\.(myqcloud\\.com|tencentcos\\.cn)",
                    "obs\\.(?<region>[\\w-]+)\\.myhuaweicloud\\.(com|eu)",
                    "(?<region>[a-z]{3}\\d)\\.(digitaloceanspaces|your-objectstorage)\\.com",
                    "s3\\.(?<region>[\\w-]+)\\.(backblazeb2\\.com|scw\\.cloud|io\\.cloud\\.ovh\\.(net|us))",
                    "s3(\\." + AWS_REGION + ")?\\.wasabisys\\.com",
                    "[0-9a-f]{32}(\\.eu|\\.fedramp)?\\.r2\\.cloudflarestorage\\.com",
                    "[\\w-]+\\.linodeobjects\\.com",
                    "storage\\.googleapis\\.com")
            .map(endpoint -> Pattern.compile("((?<bucket>.+?)\\.)??(?<endpoint>" + endpoint + ")"))
            .toList();

    private static final Pattern OTHER_AWS_HOST =
            Pattern.compile("(?:^|\\.)" + AWS_REGION + "(?:\\.vpce)?\\.amazonaws\\.com");

    static S3Host parse(String host) {
        for (var provider : PROVIDERS) {
            var parts = provider.matcher(host.toLowerCase(Locale.ROOT));
            if (parts.matches()) {
                var endpoint = parts.group("endpoint");
                var region =
                        Optional.ofNullable(parts.namedGroups().get("region")).map(parts::group);
                return new S3Host(
                        endpoint,
                        Optional.ofNullable(parts.group("bucket")),
                        endpoint.endsWith(".r2.cloudflarestorage.com") ? Optional.of("auto") : region);
            }
        }
        var region = OTHER_AWS_HOST.matcher(host).results().findFirst().map(found -> found.group("region"));
        return new S3Host(host, Optional.empty(), region);
    }
}
