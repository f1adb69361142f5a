package dev.quorate.runbooks;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Planned;
import dev.quorate.runbooks.keys.RestoreKeys;
import dev.quorate.runbooks.keys.RevertKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Keys as the bot has copied them for a plan.
public final class RestoredKeys {

    private RestoredKeys() {}

    /// Returns the plan for 25 objects of a namespace, or its refusal.
    public static Planned plan(Scene scene, long bytes, DeletedKeys.Kubernetes objects) {
        var pattern = new KeyPattern("/registry/namespaces/shop", false);
        var keys = new DeletedKeys(
                pattern,
                31,
                "my change log",
                false,
                List.of(),
                new DeletedKeys.Copy("prod-eu/keys/1.keys", "5e".repeat(32), 25, bytes),
                new DeletedKeys.LeftOut(2, 70, 1, 0, List.of()),
                Optional.of(objects),
                Optional.empty(),
                Optional.empty());
        var slots = Map.<String, Ask.Argument>of(
                "PREFIX", new Ask.ForName(pattern.word()), "WHEN", new Ask.ForName("02:02"));
        var seen = scene.state();
        return new RestoreKeys()
                .plan(
                        new Ask("restore-keys", Scene.NAME, slots, Optional.of("it was the wrong cluster"), "alice"),
                        seen.withExam(seen.exam().withDeletedKeys(Optional.of(keys))));
    }

    /// Returns the plan that undoes some changes of a prefix.
    public static Planned planRevert(Scene scene, DeletedKeys.Reverted reverted) {
        var count = (int) (reverted.returning() + reverted.overwritten() + reverted.deleted());
        var keys = new DeletedKeys(
                new KeyPattern("/app/", true),
                31,
                "my change log",
                false,
                List.of(),
                new DeletedKeys.Copy("prod-eu/keys/1.keys", "5e".repeat(32), count, 1000),
                new DeletedKeys.LeftOut(0, 0, 0, 0, List.of()),
                Optional.empty(),
                Optional.of(Scene.AT.minusSeconds(1800)),
                Optional.of(reverted));
        var slots = Map.<String, Ask.Argument>of(
                "PREFIX", new Ask.ForName("/app/"), "WHEN", new Ask.ForName("31"), "END", new Ask.ForName("40"));
        var seen = scene.state();
        return new RevertKeys()
                .plan(
                        new Ask("revert-keys", Scene.NAME, slots, Optional.of("a script ran twice"), "alice"),
                        seen.withExam(seen.exam().withDeletedKeys(Optional.of(keys))));
    }
}
