package dev.quorate.core.delivery.chat;

import dev.quorate.core.layout.TextAttachment;
import java.util.Optional;

/// What a notice becomes: a message, and a file where the message cannot hold everything.
public record RenderedNotice<M>(M message, Optional<TextAttachment> file) {
    public static <M> RenderedNotice<M> of(M message) {
        return new RenderedNotice<>(message, Optional.empty());
    }
}
