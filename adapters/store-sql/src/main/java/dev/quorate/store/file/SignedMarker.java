package dev.quorate.store.file;

/// A marker outside the database that the bot has seen it signed with its key. Once it is set, the bot never mistakes
/// an unsigned database for one from an older version.
public interface SignedMarker {
    boolean isSigned();

    /// Returns whether a database signed with another key may be signed again with this one.
    boolean mayReplaceKey();

    /// Sets the marker. It is durable when this returns.
    void markSigned();

    /// Returns instructions for an operator who wants the bot to trust the database as it is.
    String howToTrust();
}
