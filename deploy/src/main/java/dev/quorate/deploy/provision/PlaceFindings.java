package dev.quorate.deploy.provision;

import dev.quorate.core.cluster.Repairs;
import dev.quorate.deploy.check.CheckLine;
import java.util.ArrayList;
import java.util.List;

/// Finds files of a unit that hide each other (systemd.unit: for equal names, /etc beats /run beats /usr/lib).
record PlaceFindings(HostUnit unit) {
    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        unit.parts()
                .forEach(part -> unit.hiding(part)
                        .ifPresentOrElse(
                                other -> findings.add(hidden(part, other)), () -> findings.addAll(repair(part))));
        return findings;
    }

    private static CheckLine hidden(Part part, Part other) {
        return CheckLine.fail(
                part.label() + ": " + other.label() + " has the same name and hides it: systemd reads only that one",
                "remove or rename one of them");
    }

    private static List<CheckLine> repair(Part part) {
        return part.place() != Part.Place.RUN && Repairs.isOne(part.name())
                ? List.of(CheckLine.warn(
                        part.label() + ": a drop-in of this name in /etc hides the one that a repair writes into /run",
                        "give it another name, such as 30-join.conf"))
                : List.of();
    }
}
