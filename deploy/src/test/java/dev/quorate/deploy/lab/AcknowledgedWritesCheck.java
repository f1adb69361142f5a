package dev.quorate.deploy.lab;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Ends each test on hosts with the check of acknowledged writes. JUnit finds this class in `META-INF/services`, so
/// that no test can forget it.
public final class AcknowledgedWritesCheck implements AfterEachCallback {
    @Override
    public void afterEach(ExtensionContext test) throws InterruptedException {
        if (test.getTags().contains("lab") && test.getExecutionException().isEmpty()) {
            System.out.println(
                    Lab.isUp() ? Lab.checkWrites() : "NOT CHECKED: acknowledged writes, because the lab is down");
        }
    }
}
