package dev.quorate.http.page;

import dev.quorate.core.text.Amounts;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// How far back a cluster's history goes. The watch keeps the database's size for three days, and the rest for an hour.
enum HistoryRange {
    TEN_MINUTES("10m", Duration.ofMinutes(10)),
    HOUR("1h", Duration.ofHours(1)),
    DAY("1d", Duration.ofDays(1)),
    THREE_DAYS("3d", Duration.ofDays(3));

    private static final String PARAM = "range";

    private final String value;
    private final long seconds;

    record Choice(String label, String href, boolean chosen) {}

    HistoryRange(String value, Duration length) {
        this.value = value;
        seconds = length.toSeconds();
    }

    static HistoryRange of(HttpCall call) {
        var asked = call.query(PARAM).orElse("");
        return Stream.of(values())
                .filter(range -> range.value.equals(asked))
                .findFirst()
                .orElse(HOUR);
    }

    long seconds() {
        return seconds;
    }

    boolean exceedsReadings() {
        return seconds > HOUR.seconds;
    }

    SiteLink addTo(SiteLink page) {
        return page.withParam(PARAM, this == HOUR ? "" : value);
    }

    List<Choice> listChoices(SiteLink page) {
        return Stream.of(values())
                .map(range -> new Choice(
                        Amounts.inWords(Duration.ofSeconds(range.seconds)),
                        range.addTo(page) + "#history",
                        range == this))
                .toList();
    }
}
