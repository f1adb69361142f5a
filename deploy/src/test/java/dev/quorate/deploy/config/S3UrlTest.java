package dev.quorate.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Only reads configurations, and connects to none of these hosts.
final class S3UrlTest {
    @TempDir
    Path temporary;

    private static String with(String url, String more) throws GeneralSecurityException {
        var recipient = new X25519KeyPairGenerator().generateKeyPair().getPublic();
        var s3 = "{url: \"https://" + url + "\", access-key-id: A, secret-key-file: bot.key, " + more + "}";
        return ConfigurationFolder.CONSOLE_ONLY.replace(
                "    rooms:",
                "    snapshots: {every: 6h, copy-to: {recipients: [" + recipient + "], s3: " + s3 + "}}\n    rooms:");
    }

    private SnapshotSettings.S3 read(String url, String more) throws GeneralSecurityException {
        var file = ConfigurationFolder.in(temporary).write(with(url, more));
        var settings = ConfigurationFile.read(file).clusters().getFirst().snapshots();
        return (SnapshotSettings.S3)
                settings.flatMap(SnapshotSettings::copyTo).orElseThrow().target();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        s3.amazonaws.com, us-east-1
        s3.eu-central-1.amazonaws.com, eu-central-1
        s3-eu-west-1.amazonaws.com, eu-west-1
        s3-fips.dualstack.us-gov-west-1.amazonaws.com, us-gov-west-1
        s3.cn-north-1.amazonaws.com.cn, cn-north-1
        bucket.vpce-1a2b-3c4d.s3.eu-west-2.vpce.amazonaws.com, eu-west-2
        oss-cn-hangzhou.aliyuncs.com, cn-hangzhou
        s3.oss-ap-southeast-1-internal.aliyuncs.com, ap-southeast-1
        oss-accelerate.aliyuncs.com, us-east-1
        cos.ap-guangzhou.myqcloud.com, ap-guangzhou
        obs.cn-north-4.myhuaweicloud.com, cn-north-4
        fra1.digitaloceanspaces.com, fra1
        fsn1.your-objectstorage.com, fsn1
        s3.us-west-004.backblazeb2.com, us-west-004
        s3.fr-par.scw.cloud, fr-par
        s3.gra.io.cloud.ovh.net, gra
        s3.eu-central-2.wasabisys.com, eu-central-2
        0123456789abcdef0123456789abcdef.r2.cloudflarestorage.com, auto
        0123456789abcdef0123456789abcdef.eu.r2.cloudflarestorage.com, auto
        eu-central-1.linodeobjects.com, us-east-1
        storage.googleapis.com, us-east-1
        """)
    void both_urls_of_a_provider_mean_the_same_objects(String endpoint, String region) throws Exception {
        var byPath = read(endpoint + "/s3-copies/etcd/eu", "");
        var byHost = read("s3-copies." + endpoint + "/etcd/eu/", "");

        assertThat(describe(byPath)).isEqualTo(endpoint + " path s3-copies/etcd/eu/");
        assertThat(describe(byHost)).isEqualTo("s3-copies." + endpoint + " host s3-copies/etcd/eu/");
        assertThat(byHost.region()).isEqualTo(byPath.region()).isEqualTo(region);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        b.s3.amazonaws.com:443, '', b.s3.amazonaws.com host b/
        b.s3.amazonaws.com/b/p, force-path-style: false, b.s3.amazonaws.com host b/b/p/
        b.s3.amazonaws.com/p, force-path-style: true, s3.amazonaws.com path b/p/
        with.dots.s3.amazonaws.com/p, '', s3.amazonaws.com path with.dots/p/
        eu.s3.example/b/p, '', eu.s3.example path b/p/
        s3-1.eu-west-1.elb.amazonaws.com/b, '', s3-1.eu-west-1.elb.amazonaws.com path b/
        s3.example:9000/b/p, force-path-style: false, b.s3.example:9000 host b/p/
        """)
    void the_style_never_changes_the_bucket_or_the_prefix(String url, String more, String meant) throws Exception {
        assertThat(describe(read(url, more))).isEqualTo(meant);
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:9000/b", "[::1]/b", "s3.example/a_b", "s3.example/Upper"})
    void a_bucket_that_fits_no_host_name_is_refused(String url) throws Exception {
        assertThat(ConfigurationFolder.in(temporary).complaint(with(url, "force-path-style: false")))
                .contains("is not a valid host name");
    }

    private static String describe(SnapshotSettings.S3 s3) {
        return s3.server().getAuthority() + (s3.isPathStyle() ? " path " : " host ") + s3.bucket() + "/" + s3.prefix();
    }
}
