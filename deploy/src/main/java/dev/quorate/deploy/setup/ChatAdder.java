package dev.quorate.deploy.setup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.network.WholeFile;
import dev.quorate.core.port.Inventory;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.setup.ConfigurationEditor.Addition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds a chat, one of its rooms and a person to the configuration, in one edit. A chat that is configured already
/// keeps its settings.
///
/// - `packaged`: the package's service reads this file
/// - `cluster`: the one that gets the room; may be left out if there is only one
public record ChatAdder(Path config, boolean packaged, Optional<String> cluster, SetupDialog dialog) {
    private static final int MAX_FILE_BYTES = 1024 * 1024;

    public PersonAdder.Outcome add(NewChat chat, Optional<NewPerson> person) throws SetupException {
        var before = ConfigurationFile.read(config);
        var additions = new ArrayList<>(listRoomAdditions(chooseCluster(before), chat.room()));
        var owner = SetupWizard.findServiceUser(packaged);
        var writer = new ConfigurationWriter(config, owner);
        if (!before.chats().hasService(chat.kind().name())) {
            var placed = placeFiles(chat.complete(dialog), writer, owner.isPresent());
            additions.add(new Addition(List.of("chats"), List.of(placed.toYaml())));
        } else if (!chat.keys().isEmpty()) {
            dialog.say(config + " has " + chat.kind().name() + " already, so I keep its settings and ignore --set.");
        }
        try {
            writer.write(Optional.empty());
            return new PersonAdder(config).add(person.map(one -> one.withNameIn(before)), additions);
        } catch (IOException e) {
            throw new SetupException(
                    "I cannot write the tokens next to " + config + " (" + e.getMessage() + "). Use sudo.");
        } catch (SetupException e) {
            writer.undo();
            throw e;
        }
    }

    private Inventory chooseCluster(Configuration configuration) throws SetupException {
        var all = configuration.inventories();
        var meant = all.stream()
                .filter(one -> cluster.stream().allMatch(one.name().value()::equalsIgnoreCase))
                .toList();
        if (meant.size() != 1) {
            throw new SetupException("Choose the cluster for this room with --name, as in --name "
                    + all.getFirst().name() + ".");
        }
        return meant.getFirst();
    }

    /// A list under `defaults` stays as it is, because the other clusters use it too. The room comes last,
    /// because plans from other chats are shown in the first room of each chat.
    private List<Addition> listRoomAdditions(Inventory inventory, String room) {
        var name = inventory.name().value();
        if (inventory.rooms().contains(room)) {
            return List.of();
        }
        if (ConfigurationFile.hasOwnRooms(config, name)) {
            return List.of(new Addition(List.of("clusters", name, "rooms"), List.of("- " + new TextNode(room))));
        }
        var rooms = Stream.concat(inventory.rooms().stream(), Stream.of(room))
                .map(TextNode::new)
                .toList();
        return List.of(new Addition(List.of("clusters", name), List.of("rooms: " + rooms)));
    }

    /// The bot reads its files next to the configuration, as its own user. Others are copied there.
    private NewChat placeFiles(NewChat chat, ConfigurationWriter writer, boolean isForAnotherUser)
            throws SetupException {
        var keys = new LinkedHashMap<>(chat.keys());
        for (var key : keys.entrySet()) {
            if (NewChat.isFileKey(key.getKey())) {
                var file = Path.of(key.getValue()).toAbsolutePath().normalize();
                var name = String.valueOf(file.getFileName());
                var isInPlace =
                        file.equals(config.toAbsolutePath().resolveSibling(name).normalize());
                key.setValue(isInPlace && !isForAnotherUser ? name : writer.addSecret(name, read(file)));
            }
        }
        return new NewChat(chat.kind(), chat.room(), keys);
    }

    private static String read(Path file) throws SetupException {
        try {
            if (Files.isRegularFile(file)) {
                return WholeFile.readText(file, MAX_FILE_BYTES);
            }
            throw new SetupException(file + " is not a file.");
        } catch (WholeFile.TooLargeException _) {
            throw new SetupException(file + " is larger than 1 MiB. Name the right file.");
        } catch (WholeFile.NotTextException e) {
            throw new SetupException(e.getMessage() + ". Save it as UTF-8.");
        } catch (IOException _) {
            throw new SetupException("I cannot read " + file + ". Check that my user may read it.");
        }
    }
}
