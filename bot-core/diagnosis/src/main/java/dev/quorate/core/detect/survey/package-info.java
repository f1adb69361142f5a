/// Lists every copy of a cluster's data, and decides which one to go on with. The diagnosis, `latest`, `snapshots`, the
/// planners, the cards and the retention all ask [Survey]. It has no sentences of its own.
@NullMarked
package dev.quorate.core.detect.survey;

import org.jspecify.annotations.NullMarked;
