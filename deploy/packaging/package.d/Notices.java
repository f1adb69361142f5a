import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipFile;

/// Prints the licenses and notices that these jars carry.
final class Notices {
    void main(String[] jars) throws IOException {
        for (var jar : jars) {
            try (var file = new ZipFile(jar)) {
                for (var entry : Collections.list(file.entries())) {
                    if (entry.getName().matches("(?i).*(licen[cs]e|notice|copying)[^/]*(?<!\\.class)")) {
                        IO.println("\n==== " + Path.of(jar).getFileName() + ": " + entry.getName());
                        file.getInputStream(entry).transferTo(System.out);
                    }
                }
            }
        }
    }
}
