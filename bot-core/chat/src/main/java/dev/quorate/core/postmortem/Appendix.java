package dev.quorate.core.postmortem;

import java.util.List;

/// The evidence behind a post-mortem, which only an export has. It can hold the logs of hosts.
public record Appendix(String title, List<Fact> facts, List<Listing> listings) {

    public record Fact(String label, String text) {}

    /// Lines that are shown as they are, and are folded away at first.
    public record Listing(String title, List<String> lines) {
        public Listing {
            lines = List.copyOf(lines);
        }
    }

    public Appendix {
        facts = List.copyOf(facts);
        listings = List.copyOf(listings);
    }
}
