package dev.quorate.deploy.setup;

/// Why a cluster was not found or a configuration not written, and what to do, in one line.
public final class SetupException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean misuse;

    SetupException(String line) {
        this(line, true);
    }

    SetupException(String line, boolean misuse) {
        super(line);
        this.misuse = misuse;
    }

    /// Returns whether the fault is in the user's input and not in the cluster.
    public boolean isMisuse() {
        return misuse;
    }
}
