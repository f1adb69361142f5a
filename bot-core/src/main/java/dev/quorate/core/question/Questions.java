package dev.quorate.core.question;

import dev.quorate.core.finding.Question;
import java.util.List;
/// All questions about a cluster, in the order in which help lists them.

public final class Questions {
    private Questions() {}

    public static List<Question> all() {
        return List.of(
                new Diagnose(),
                new Health(),
                new Members(),
                new MemberLog(),
                new SnapshotList(),
                new DatabaseSize(),
                new Space(),
                new CertificateList(),
                new VersionList());
    }
}
