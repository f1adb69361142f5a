package dev.quorate.core.layout;

import dev.quorate.core.mask.SecretMask;
import dev.quorate.core.text.Sha256;

/// A text file for the thread, without secrets.
public record TextAttachment(String fileName, String title, String text) {
    public TextAttachment {
        text = SecretMask.apply(text);
    }

    /// The checksum of the file as it is uploaded, in UTF-8.
    public String sha256() {
        return Sha256.of(text);
    }
}
