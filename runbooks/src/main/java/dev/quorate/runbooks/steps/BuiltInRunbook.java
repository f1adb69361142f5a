package dev.quorate.runbooks.steps;

import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Runbook;

/// A runbook that is given its name, its phrase and its line of help as text.
public abstract class BuiltInRunbook implements Runbook {
    private final String name;
    private final Phrase phrase;
    private final String summary;

    protected BuiltInRunbook(String name, String phrase, String summary) {
        this.name = name;
        this.phrase = Phrase.of(phrase);
        this.summary = summary;
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final Phrase phrase() {
        return phrase;
    }

    @Override
    public final String summary() {
        return summary;
    }
}
