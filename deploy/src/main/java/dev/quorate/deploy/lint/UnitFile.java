package dev.quorate.deploy.lint;

/// One file of a unit: the unit's own, or a drop-in.
///
/// - `label`: its name in the report
/// - `name`: the file name, such as `99-restore.conf`
record UnitFile(String label, String name, Directory place, UnitFileContent text) {
    /// Where the file is, or will be; a later place hides files of the same name in an earlier one
    /// (systemd.unit).
    enum Directory {
        VENDOR,
        RUN,
        ETC
    }

    boolean isDropIn() {
        return name.endsWith(".conf");
    }
}
