package dev.quorate.core.settings;

import java.util.Optional;

/// The settings that one etcd would start with.
public interface SettingSource {
    /// Returns the value of a setting, which is named by its variable.
    Optional<String> setting(String variable);

    /// Returns `flag` as a flag, a variable or a key: in the form in which this source has the setting `model`.
    String spellLike(String model, String flag);
}
