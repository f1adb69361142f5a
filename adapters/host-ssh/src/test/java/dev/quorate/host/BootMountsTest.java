package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.MountAtBoot;
import dev.quorate.core.cluster.hosts.MountAtBoot.Outcome;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.reading.HostDiagnosticsParser;
import dev.quorate.host.reading.ScriptOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the part of examine.sh that reads the mounts. The real findmnt reads a made-up table of mounts and fstab.
@Tag("programs")
final class BootMountsTest {
    private static final String DEVICES = """
        sda1 part ext4 aaaa root pa root
        sdb1 part ext4 0ld old pb old
        sdc1 part ext4 n3w etcd pc data
        dm-3 lvm xfs 1vm  \s
        dm-4 crypt ext4 1uks  \s
        sdd disk btrfs b7r pool \s
        sde disk btrfs b7r pool \s
        """;

    private static final String FAKES = """
        briefly() { shift; case $1 in systemd-escape) echo "${5##*/}.mount" ;; *) "$@" 2>/dev/null ;; esac; }
        env() { shift; "$@"; }
        findmnt() { case $1 in --fstab) command findmnt "$@" ;; *) command findmnt --tab-file "$etc/mountinfo" "$@" ;; esac; }
        lsblk() { cat "$etc/devices"; }
        btrfs() { echo 'ID 5 (FS_TREE)'; }
        zfs() { echo on; echo "$data"; }
        systemctl() {
          case $* in show*) cat "$etc/shown" ;; *off.service) echo disabled ;; *) echo enabled ;; esac
        }
        readlink() {
          case $3 in
            /dev/disk/by-id/new) echo /dev/sdc1 ;;
            /dev/vg/etcd | /dev/mapper/vg-etcd) echo /dev/dm-3 ;;
            /dev/mapper/secret) echo /dev/dm-4 ;;
            *) command readlink "$@" ;;
          esac
        }
        unit=etcd.service described=''
        """;

    @TempDir
    private Path etc;

    private Path data;
    private String mountTable = "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n";
    private String shown = "ActiveEnterTimestamp=Thu 1970-01-01 00:16:40 UTC\n";
    private String devices = DEVICES;

    @BeforeEach
    void createDirectories() throws IOException {
        etc = etc.toRealPath();
        data = Files.createDirectories(etc.resolve("disks/data"));
        Files.createDirectories(etc.resolve("systemd/system/local-fs.target.wants"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /dev/sdc1 ext4 /           | UUID=n3w DATA ext4 defaults 0 2                    | MOUNTED
        /dev/sdc1 ext4 /           | UUID="n3w" DATA/ auto                              | MOUNTED
        /dev/sdc1 ext4 /           | LABEL=etcd DATA ext4 nofail                        | MOUNTED
        /dev/sdc1 ext4 /           | PARTUUID=pc DATA ext4 defaults                     | MOUNTED
        /dev/sdc1 ext4 /           | /dev/disk/by-partlabel/data DATA ext4 defaults     | MOUNTED
        /dev/sdc1 ext4 /           | /dev/disk/by-id/new DATA ext4 defaults             | MOUNTED
        /dev/sdc1 ext4 /           | /dev/sdc1 DATA ext4 noauto,x-systemd.automount     | MOUNTED
        /dev/sdc1 ext4 /           | #UUID=0ld DATA ext4 rw;UUID=n3w DATA ext4 rw       | MOUNTED
        /dev/mapper/vg-etcd xfs /  | /dev/vg/etcd DATA xfs defaults                     | MOUNTED
        /dev/sdd btrfs /etcd       | LABEL=pool DATA btrfs subvol=etcd                  | MOUNTED
        /dev/sdd btrfs /etcd       | /dev/sde DATA btrfs subvolid=256                   | MOUNTED
        nas:/etcd nfs4 /           | nas:/etcd/ DATA nfs _netdev                        | MOUNTED
        tank/etcd zfs /            | ''                                                 | MOUNTED
        /dev/sdc1 ext4 /           | UUID=0ld DATA ext4 defaults                        | OTHER_DISK
        /dev/sdc1 ext4 /           | LABEL=gone DATA ext4 nofail                        | OTHER_DISK
        /dev/sdc1 ext4 /           | PARTUUID=pb DATA ext4 defaults                     | OTHER_DISK
        /dev/sdc1 ext4 /           | /dev/disk/by-uuid/0ld DATA ext4 defaults           | OTHER_DISK
        /dev/sdc1 ext4 /           | /dev/sdb1 DATA ext4 defaults                       | OTHER_DISK
        /dev/sdc1 ext4 /           | /dev/sdc1 DATA xfs defaults                        | OTHER_DISK
        /dev/sdc1 ext4 /           | UUID=0ld DATA ext4 rw;UUID=n3w DATA ext4 rw        | OTHER_DISK
        /dev/sdc1 ext4 /etcd       | UUID=n3w DATA ext4 defaults                        | OTHER_DISK
        /dev/sdc1 ext4 /           | /no/such/directory DATA none bind                  | OTHER_DISK
        /dev/sdd btrfs /etcd       | UUID=b7r DATA btrfs subvol=old                     | OTHER_DISK
        /dev/sdd btrfs /etcd       | UUID=b7r DATA btrfs defaults                       | OTHER_DISK
        /dev/sdc1 ext4 /           | UUID=n3w DATA ext4 noauto                          | NOT_WANTED
        /dev/sdc1 ext4 /           | '# UUID=n3w DATA ext4 defaults'                    | REMOVED
        /dev/sdc1 ext4 /           | UUID=n3w DATA2 ext4 defaults                       | NO_ENTRY
        /dev/sdx ext4 /            | UUID=n3w DATA ext4 defaults                        | UNCONFIRMED
        /dev/mapper/secret ext4 /  | /dev/mapper/secret DATA ext4 defaults              | UNCONFIRMED
        nas:/etcd nfs4 /           | 10.0.0.9:/etcd DATA nfs _netdev                    | UNCONFIRMED
        """)
    void a_line_of_fstab_counts_only_for_the_present_disk(String mounted, String fstab, Outcome expected)
            throws IOException {
        mount(data, mounted);
        writeFstab(fstab.replace(';', '\n'));

        assertThat(atBoot().outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /dev/sdc1 ext4 /          | UUID=0ld DATA ext4 discard,noauto 0 2 | UUID=n3w DATA ext4 discard 0 2
        /dev/mapper/vg-etcd xfs / | UUID=0ld DATA ext4 data=ordered,nofail | /dev/mapper/vg-etcd DATA xfs nofail 0 0
        /dev/sdd btrfs /etcd      | UUID=b7r DATA btrfs subvol=old        | UUID=b7r DATA btrfs subvol=/etcd 0 0
        /dev/sda1 ext4 /srv/new   | /srv/old DATA none bind,nofail        | /srv/new DATA none bind,nofail 0 0
        """)
    void the_wrong_line_is_named_and_corrected(String mounted, String wrong, String right) throws IOException {
        mount(data, mounted);
        writeFstab("# the data\n\n" + wrong);

        assertThat(atBoot().line()).isEqualTo(3);
        assertThat(atBoot().correction()).containsExactly(right.replace("DATA", data.toString()));
    }

    @Test
    void a_label_or_uuid_that_the_old_disk_has_too_is_no_yes() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        writeFstab("LABEL=etcd DATA ext4 defaults");
        devices = DEVICES.replace("0ld old", "0ld etcd");
        assertThat(atBoot().outcome()).isEqualTo(Outcome.AMBIGUOUS);
        assertThat(atBoot().correction().getFirst()).startsWith("UUID=n3w ");

        writeFstab("UUID=n3w DATA ext4 defaults");
        devices = DEVICES.replace("0ld", "n3w");
        assertThat(atBoot().outcome()).isEqualTo(Outcome.AMBIGUOUS);
        assertThat(atBoot().correction()).noneMatch(line -> line.contains("UUID"));
    }

    @Test
    void a_line_may_name_the_mount_point_through_a_link() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        writeFstab("UUID=n3w " + Files.createSymbolicLink(etc.resolve("link"), data) + " ext4 defaults");

        assertThat(atBoot().outcome()).isEqualTo(Outcome.MOUNTED);
    }

    @Test
    void a_unit_that_requires_the_mount_starts_an_entry_and_replaces_none() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        shown += "RequiredBy=etcd.service\n";
        assertThat(atBoot().outcome()).isEqualTo(Outcome.NO_ENTRY);
        assertThat(atBoot().correction()).containsExactly("UUID=n3w " + data + " ext4 defaults 0 2");

        writeFstab("UUID=n3w DATA ext4 noauto");
        assertThat(atBoot().outcome()).isEqualTo(Outcome.MOUNTED);
    }

    @Test
    void what_systemd_has_loaded_from_an_earlier_fstab_does_not_count() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        shown += "FragmentPath=/run/systemd/generator/data.mount\nRequiredBy=local-fs.target off.service\n";
        assertThat(atBoot().outcome()).as("from another generator").isEqualTo(Outcome.MOUNTED);

        shown += "SourcePath=/etc/fstab\n";
        assertThat(atBoot().outcome()).isEqualTo(Outcome.REMOVED);
        writeFstab("UUID=n3w DATA ext4 noauto");
        assertThat(atBoot().outcome()).isEqualTo(Outcome.NOT_WANTED);
    }

    @Test
    void a_mount_unit_must_be_on_the_disk_be_enabled_and_name_the_present_disk() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        shown += "FragmentPath=/run/systemd/system/data.mount\nWantedBy=local-fs.target\n";
        assertThat(atBoot().outcome()).isEqualTo(Outcome.RUNTIME_UNIT);

        var unit = Files.writeString(etc.resolve("systemd/system/data.mount"), "[Mount]\nWhat=/dev/sdc1\nType=ext4\n");
        assertThat(atBoot().outcome()).isEqualTo(Outcome.NOT_WANTED);

        Files.createSymbolicLink(etc.resolve("systemd/system/local-fs.target.wants/data.mount"), unit);
        assertThat(atBoot().outcome()).isEqualTo(Outcome.MOUNTED);

        writeFstab("UUID=n3w DATA ext4 defaults");
        var dropIn = Files.createDirectory(etc.resolve("systemd/system/data.mount.d"))
                .resolve("disk.conf");
        Files.writeString(dropIn, "[Mount]\nWhat=/dev/sdb1\n");
        assertThat(atBoot())
                .isEqualTo(new MountAtBoot(
                        Outcome.OTHER_DISK,
                        dropIn.toString(),
                        2,
                        "/dev/sdb1",
                        "/dev/sdc1 (ext4)",
                        List.of("What=/dev/disk/by-uuid/n3w", "Type=ext4", "Options=defaults")));

        Files.delete(unit);
        Files.createSymbolicLink(unit, Path.of("/dev/null"));
        assertThat(atBoot().outcome()).isEqualTo(Outcome.MASKED);
    }

    @Test
    void the_mount_above_and_the_source_of_a_bind_mount_are_judged_too() throws IOException {
        var source = Files.createDirectory(etc.resolve("source"));
        mount(data.getParent(), "/dev/mapper/vg-etcd xfs /");
        mount(source, "/dev/sdc1 ext4 /");
        mount(data, "/dev/sdc1 ext4 /");
        writeFstab("UUID=0ld " + data.getParent() + " ext4 defaults\n" + source + " DATA none bind");

        assertThat(read())
                .extracting(BootFacts.Mount::mountPoint, mount -> mount.atBoot().outcome())
                .containsExactly(
                        tuple(data.toString(), Outcome.OTHER_DISK),
                        tuple(data.getParent().toString(), Outcome.OTHER_DISK),
                        tuple(source.toString(), Outcome.NO_ENTRY));
    }

    @Test
    void a_bind_mount_of_the_same_directory_is_mounted_again() throws IOException {
        mount(data, "/dev/sda1 ext4 /srv/new");
        writeFstab(Files.createSymbolicLink(etc.resolve("same"), data) + " DATA none bind");

        assertThat(atBoot().outcome()).isEqualTo(Outcome.MOUNTED);
    }

    @Test
    void a_systemd_that_does_not_answer_is_no_yes() throws IOException {
        mount(data, "/dev/sdc1 ext4 /");
        writeFstab("UUID=n3w DATA ext4 defaults");
        shown = "";

        assertThat(atBoot().outcome()).isEqualTo(Outcome.NOT_READ);
    }

    /// `what` is SOURCE TYPE ROOT.
    private void mount(Path place, String what) {
        var words = List.of(what.split(" ", -1));
        var device = words.getFirst().equals("/dev/sda1")
                ? "8:1"
                : "8:" + (2 + (words.getFirst().hashCode() & 127));
        var options = words.get(1).equals("btrfs") ? "rw,subvolid=256,subvol=" + words.get(2) : "rw";
        mountTable += "%d 1 %s %s %s rw - %s %s %s\n"
                .formatted(
                        mountTable.lines().count() + 1,
                        device,
                        words.get(2),
                        place,
                        words.get(1),
                        words.getFirst(),
                        options);
    }

    private void writeFstab(String lines) throws IOException {
        Files.writeString(etc.resolve("fstab"), lines.replace("DATA", data.toString()) + "\n");
    }

    private MountAtBoot atBoot() throws IOException {
        var mounts = read();
        assertThat(mounts).hasSize(1);
        return mounts.getFirst().atBoot();
    }

    private List<BootFacts.Mount> read() throws IOException {
        Files.writeString(etc.resolve("mountinfo"), mountTable);
        Files.writeString(etc.resolve("devices"), devices);
        Files.writeString(etc.resolve("shown"), shown);
        var out = DiagnosticsScriptTest.run(FAKES + "etc=" + etc + " data=" + data + "; boot_mounts " + data);
        return new HostDiagnosticsParser(ScriptOutput.parse(out), new Redactor())
                .parse(Map.of())
                .boot()
                .mounts();
    }
}
