package dev.quorate.runbooks.stage;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Ends every test with the verdict of [PermitAudit], also one that builds only an engine. JUnit finds it as a
/// service.
public final class PermitAuditCheck implements AfterEachCallback {
    @Override
    public void afterEach(ExtensionContext context) {
        PermitAudit.assertNoViolation();
    }
}
