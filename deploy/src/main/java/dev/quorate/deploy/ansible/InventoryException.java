package dev.quorate.deploy.ansible;

import dev.quorate.core.text.TextEscaper;

/// Why an inventory cannot be used, and what to do, in one line.
public final class InventoryException extends Exception {
    private static final long serialVersionUID = 1;

    InventoryException(String line) {
        super(TextEscaper.escapeLine(line));
    }

    public String line() {
        return String.valueOf(getMessage());
    }
}
