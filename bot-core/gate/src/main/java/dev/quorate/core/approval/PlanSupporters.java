package dev.quorate.core.approval;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The people who currently support a plan. Asking, approving, `resume` and `retry` give support; `stop` before the
/// first change withdraws it.
///
/// - `people`: their names, each with the account that they used; empty for an asker with no known account
/// - `onward`: whether the run may continue without another command; false while it is paused
public record PlanSupporters(SortedMap<String, String> people, boolean onward) {
    public PlanSupporters {
        people = Collections.unmodifiableSortedMap(new TreeMap<>(people));
    }

    public static PlanSupporters of(Request request) {
        var accounts = request.origin().accounts();
        return new PlanSupporters(
                new TreeMap<>(Map.of(request.asker(), accounts.isEmpty() ? "" : accounts.getFirst())), true);
    }

    public PlanSupporters withPerson(String person, String account) {
        var more = new TreeMap<>(people);
        more.put(person, account);
        return new PlanSupporters(more, onward);
    }

    public PlanSupporters withoutPerson(String person) {
        var less = new TreeMap<>(people);
        less.remove(person);
        return new PlanSupporters(less, onward);
    }

    public PlanSupporters withMayContinue(boolean now) {
        return new PlanSupporters(people, now);
    }
}
