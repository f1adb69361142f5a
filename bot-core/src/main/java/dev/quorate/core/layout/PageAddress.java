package dev.quorate.core.layout;

import dev.quorate.core.run.RunId;

/// Where people reach the web page: `https://quorate.example.com`, without a slash at its end.
public record PageAddress(String base) {

    /// The path of a run's page, without the run.
    public static final String RUNS = "/runs/";

    public Sheet.Link of(RunId run) {
        return new Sheet.Link("Open the run's page", base + RUNS + run);
    }
}
