package dev.quorate.deploy.ansible;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// The groups and hosts that the files of one inventory declare, with the variables that stand in those files.
final class InventoryGroups {
    static final String ALL = "all";
    private static final String PRIORITY = "ansible_group_priority";
    private static final int MAX_ENTRIES = 1_000_000;
    private static final int MAX_DEPTH = 50;

    private static final class Group {
        private final Set<String> hosts = new LinkedHashSet<>();
        private final Set<String> children = new LinkedHashSet<>();
        private final Set<String> parents = new LinkedHashSet<>();
        private final Map<String, JsonNode> variables = new HashMap<>();
        private int priority = 1;
    }

    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Map<String, Map<String, JsonNode>> hosts = new HashMap<>();
    private final Map<String, Integer> depths = new HashMap<>();
    private int entryCount;

    InventoryGroups() {
        getOrCreateGroup(ALL);
        getOrCreateGroup("ungrouped");
    }

    Set<String> names() {
        return groups.keySet();
    }

    boolean hasHosts() {
        return !hosts.isEmpty();
    }

    void declareGroup(String group) throws InventoryException {
        countEntries(1);
        getOrCreateGroup(group);
    }

    void addChild(String parent, String child) throws InventoryException {
        countEntries(1);
        getOrCreateGroup(parent).children.add(child);
        getOrCreateGroup(child).parents.add(parent);
    }

    /// The port in a pattern counts only where the host is first named.
    void addHosts(String group, HostPattern pattern, Map<String, JsonNode> variables) throws InventoryException {
        for (var name : pattern.names()) {
            countEntries(1 + variables.size());
            if (!hosts.containsKey(name)) {
                pattern.port().ifPresent(port -> hostVariables(name).put("ansible_port", new IntNode(port)));
            }
            hostVariables(name).putAll(variables);
            getOrCreateGroup(group).hosts.add(name);
        }
    }

    void setVariable(String group, String variable, JsonNode value) throws InventoryException {
        countEntries(1);
        if (variable.equals(PRIORITY)) {
            getOrCreateGroup(group).priority = value.asInt(1);
        } else {
            getOrCreateGroup(group).variables.put(variable, value);
        }
    }

    Map<String, JsonNode> hostVariables(String host) {
        return hosts.computeIfAbsent(host, _ -> new HashMap<>());
    }

    Map<String, JsonNode> groupVariables(String group) {
        return getOrCreateGroup(group).variables;
    }

    /// With those of its children.
    List<String> hostsOf(String top) {
        return collectReachable(List.of(top), group -> group.children).stream()
                .flatMap(name -> getOrCreateGroup(name).hosts.stream())
                .distinct()
                .toList();
    }

    /// The groups of a host, from the weakest to the strongest: `all`, then by depth, priority and name.
    List<String> groupsOf(String host) throws InventoryException {
        var direct = groups.keySet().stream()
                .filter(name -> !name.equals("ungrouped")
                        && getOrCreateGroup(name).hosts.contains(host))
                .toList();
        var names = new ArrayList<>(collectReachable(direct, group -> group.parents));
        names.remove(ALL);
        var depth = new HashMap<String, Integer>();
        for (var name : names) {
            depth.put(name, computeDepth(name, 0));
        }
        names.sort(Comparator.<String>comparingInt(name -> depth.getOrDefault(name, 0))
                .thenComparingInt(name -> getOrCreateGroup(name).priority)
                .thenComparing(Comparator.naturalOrder()));
        names.addFirst(ALL);
        return names;
    }

    /// The longest way up to `all`.
    private int computeDepth(String name, int below) throws InventoryException {
        if (name.equals(ALL) || depths.containsKey(name)) {
            return depths.getOrDefault(name, 0);
        }
        if (below > MAX_DEPTH) {
            throw new InventoryException("The inventory's group " + name + " is its own child, or lies more than "
                    + MAX_DEPTH + " groups deep. Correct its `children`.");
        }
        var deepest = 0;
        for (var parent : getOrCreateGroup(name).parents) {
            deepest = Math.max(deepest, computeDepth(parent, below + 1));
        }
        depths.put(name, deepest + 1);
        return deepest + 1;
    }

    private Set<String> collectReachable(List<String> start, Function<Group, Set<String>> next) {
        var ahead = new ArrayDeque<>(start);
        var seen = new LinkedHashSet<String>();
        while (!ahead.isEmpty()) {
            var name = ahead.pop();
            if (seen.add(name)) {
                ahead.addAll(next.apply(getOrCreateGroup(name)));
            }
        }
        return seen;
    }

    private Group getOrCreateGroup(String name) {
        return groups.computeIfAbsent(name, _ -> new Group());
    }

    /// Ranges and aliases let a small file declare very much.
    private void countEntries(int more) throws InventoryException {
        entryCount += more;
        if (entryCount > MAX_ENTRIES) {
            throw new InventoryException(
                    "The inventory has more than a million hosts, groups and variables. Name a member"
                            + " instead, with --endpoints HOST.");
        }
    }
}
