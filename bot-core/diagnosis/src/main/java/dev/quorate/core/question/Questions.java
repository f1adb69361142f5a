package dev.quorate.core.question;

import dev.quorate.core.finding.Question;
import java.util.List;

/// All questions about a cluster, in the order in which help lists them.

public final class Questions {
    private Questions() {}

    public static List<Question> all() {
        return List.of(
                new DiagnoseQuestion(),
                new HealthQuestion(),
                new MembersQuestion(),
                new LogsQuestion(),
                new SnapshotsQuestion(),
                ChangesQuestion.LAST_HOUR,
                new SizeQuestion(),
                new SpaceQuestion(),
                new CertificatesQuestion(),
                new VersionQuestion(),
                new SettingQuestion(),
                new RebootQuestion());
    }
}
