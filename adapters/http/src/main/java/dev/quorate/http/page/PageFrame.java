package dev.quorate.http.page;

import dev.quorate.core.text.Utc;
import dev.quorate.http.HttpCall;
import java.time.Duration;
import java.time.Instant;

/// What surrounds every page.
///
/// - `person`: empty before signing in
/// - `refresh`: the seconds until the browser updates the page; empty if it does not
/// - `pause`, `resume`: the link that stops or restarts that, where there is one
record PageFrame(
        String title, String person, boolean hasSession, String at, String refresh, String pause, String resume) {

    private static final String PAUSED_PARAM = "paused";

    static PageFrame signedOut(String title) {
        return new PageFrame(title, "", false, "", "", "", "");
    }

    static PageFrame of(String title, Viewer viewer, Instant now) {
        return new PageFrame(title, viewer.name(), viewer.hasSession(), Utc.clock(now), "", "", "");
    }

    /// A refresh can interrupt a screen reader, and without JavaScript it moves the focus. So it can be paused.
    PageFrame withAutoRefresh(Duration every, SiteLink self, HttpCall call) {
        if (call.query(PAUSED_PARAM).isPresent()) {
            return new PageFrame(title, person, hasSession, at, "", "", self.toString());
        }
        var pauseLink = self.withParam(PAUSED_PARAM, 1).toString();
        return new PageFrame(title, person, hasSession, at, String.valueOf(every.toSeconds()), pauseLink, "");
    }
}
