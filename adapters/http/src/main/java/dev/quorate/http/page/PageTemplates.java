package dev.quorate.http.page;

import com.samskivert.mustache.Escapers;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import dev.quorate.core.file.ResourceText;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.text.Sha256;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.http.HttpReply;
import dev.quorate.http.Routes;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/// Fills the templates beside this class. Every value is masked and escaped here, so no page can forget it.
/// Pods get their own names here too.
final class PageTemplates {

    private static final List<String> TEMPLATE_NAMES =
            List.of("overview", "cluster", "run", "incident", "quiet", "record", "login", "message");
    private static final String SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; img-src 'self';"
                    + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /// A value in which a pod keeps its DNS name, such as a quoted log line.
    record Verbatim(String text) {}

    private final Map<String, Template> templates = new HashMap<>();
    private final String style = readResource("style.css");
    private final String script = readResource("refresh.js");
    private final String assetVersion = Sha256.of(style + script).substring(0, 8);
    private final String icon = readResource("icon.svg");

    PageTemplates(UnaryOperator<String> secretMask, PodNames names) {
        var compiler = newCompiler(secretMask, names);
        for (var page : TEMPLATE_NAMES) {
            Mustache.TemplateLoader loader = part -> new StringReader(
                    readResource((part.equals("page") ? page : part) + ".html").strip());
            templates.put(page, compiler.withLoader(loader).compile(readResource("frame.html")));
        }
    }

    private static Mustache.Compiler newCompiler(UnaryOperator<String> mask, PodNames names) {
        return Mustache.compiler()
                .emptyStringIsFalse(true)
                .withFormatter(value -> format(value, names))
                .withEscaper(text -> Escapers.HTML.escape(TextEscaper.escapeForChat(mask.apply(text))));
    }

    private static String format(Object value, PodNames names) {
        return switch (value) {
            case Verbatim(var text) -> text;
            case RichText.Part code -> names.shortenCommand(code.text());
            default -> names.shorten(value.toString());
        };
    }

    /// Fills a template that is a whole file, and so has the styles and the icon inside it.
    static String renderFile(String template, Object page, UnaryOperator<String> mask, PodNames names) {
        return newCompiler(mask, names)
                .withLoader(
                        part -> new StringReader(readResource(part + ".html").strip()))
                .compile(readResource(template + ".html"))
                .execute(Map.of(
                        "page",
                        page,
                        "style",
                        readResource("style.css") + readResource(template + ".css"),
                        "icon",
                        readResource("icon.svg").strip()));
    }

    HttpReply render(int status, String template, PageFrame frame, Object page) {
        var html = Objects.requireNonNull(templates.get(template))
                .execute(Map.of("frame", frame, "page", page, "assetVersion", assetVersion));
        return HttpReply.of(status, "text/html", html).withHeader("Content-Security-Policy", SECURITY_POLICY);
    }

    /// What browsers may keep. It is the same for everybody.
    Routes staticFileRoutes() {
        var kept = "max-age=86400";
        return Routes.NONE
                .get("/style.css", _ -> HttpReply.of(200, "text/css", style).withHeader("Cache-Control", kept))
                .get(
                        "/refresh.js",
                        _ -> HttpReply.of(200, "text/javascript", script).withHeader("Cache-Control", kept))
                .get("/icon.svg", _ -> HttpReply.of(200, "image/svg+xml", icon).withHeader("Cache-Control", kept));
    }

    private static String readResource(String name) {
        return ResourceText.read(PageTemplates.class, name);
    }
}
