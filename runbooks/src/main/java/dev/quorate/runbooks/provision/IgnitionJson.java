package dev.quorate.runbooks.provision;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.stream.Collectors;

/// An Ignition 2.0.0 configuration with one unit that is enabled and its drop-ins, laid out as the
/// transpiler's.
final class IgnitionJson {
    private IgnitionJson() {}

    static String render(String unit, List<SystemdDropIn> dropIns) {
        return """
            {
              "ignition": {
                "version": "2.0.0",
                "config": {}
              },
              "storage": {},
              "systemd": {
                "units": [
                  {
                    "name": %s,
                    "enable": true,
                    "dropins": [
            %s
                    ]
                  }
                ]
              },
              "networkd": {},
              "passwd": {}
            }
            """.formatted(
                        quoteJson(unit),
                        dropIns.stream().map(IgnitionJson::renderDropIn).collect(Collectors.joining(",\n")));
    }

    private static String renderDropIn(SystemdDropIn dropIn) {
        return """
            {
              "name": %s,
              "contents": %s
            }\
            """.formatted(quoteJson(dropIn.name()), quoteJson(dropIn.contents()))
                .indent(10)
                .stripTrailing();
    }

    static String quoteJson(String text) {
        return TextNode.valueOf(text).toString();
    }
}
