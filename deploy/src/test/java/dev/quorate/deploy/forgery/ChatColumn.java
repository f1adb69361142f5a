package dev.quorate.deploy.forgery;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A column of a chat, as SVG. It is filled from the top.
final class ChatColumn {
    static final int PHONE_WIDTH = 420;

    /// Characters that no message holds. They switch a style on and off.
    static final String BOLD = "\1";

    static final String CODE = "\2";
    static final String MENTION = "\3";

    private static final int LEFT = 58;
    private static final double BOLD_FACTOR = 1.14;

    enum Theme {
        LIGHT("#ffffff", "#1d1c1d", "#616061", "#f6f6f6", "#dddddd", "#c01343", "#1264a3", "#007a5a", "#4a154b"),
        DARK("#313338", "#dbdee1", "#949ba4", "#2b2d31", "#4e5058", "#f0b232", "#a9b4ff", "#248046", "#1e1f22");

        final String ground;
        final String ink;
        final String faint;
        final String box;
        final String rule;
        final String code;
        final String mention;
        final String primary;
        final String bar;

        Theme(
                String ground,
                String ink,
                String faint,
                String box,
                String rule,
                String code,
                String mention,
                String primary,
                String bar) {
            this.ground = ground;
            this.ink = ink;
            this.faint = faint;
            this.box = box;
            this.rule = rule;
            this.code = code;
            this.mention = mention;
            this.primary = primary;
            this.bar = bar;
        }
    }

    private final Theme theme;
    private final int width;
    private final int room;
    private final StringBuilder svg = new StringBuilder();
    private int y = 44;
    private int buttonsEnd;
    private int linesLeft = Integer.MAX_VALUE;

    ChatColumn(Theme theme, String title, int width) {
        this.theme = theme;
        this.width = width;
        room = width - LEFT - 14;
        add("<path d='M0 44V12q0-12 12-12H%dq12 0 12 12V44z' fill='%s'/>", width - 12, theme.bar);
        add("<text x='16' y='28' fill='#fff' font-weight='bold'>%s</text>", escaped(title));
    }

    int height() {
        return y + 16;
    }

    String svg(int x, int height) {
        return "<g transform='translate(%d 1)' fill='%s'>\n<rect width='%d' height='%d' rx='12' fill='%s' stroke='%s'/>\n%s</g>\n"
                .formatted(x, theme.ink, width, height, theme.ground, theme.rule, svg);
    }

    void speaker(String name, boolean isBot) {
        y += 14;
        add("<rect x='12' y='%d' width='36' height='36' rx='9' fill='%s'/>", y, isBot ? "#419eda" : "#e8912d");
        add(
                "<text x='30' y='%d' text-anchor='middle' font-size='20' font-weight='bold' fill='#fff'>%s</text>",
                y + 25, name.substring(0, 1).toUpperCase(Locale.ROOT));
        y += 13;
        add(
                "<text x='%d' y='%d' font-weight='bold'>%s<tspan dx='6' font-size='13' fill='%s'>%s</tspan></text>",
                LEFT, y, escaped(name), theme.faint, isBot ? "APP" : "");
        y += 3;
    }

    void gap() {
        y += 8;
    }

    void heading(String text) {
        y += 3;
        wrapped(BOLD + text.replace(BOLD, ""), 18, theme.ink);
    }

    /// Leaves out all text of this column after so many further lines.
    void cutAfter(int lines) {
        linesLeft = lines;
    }

    void text(String text) {
        text.lines().limit(linesLeft).forEach(line -> {
            linesLeft--;
            if (line.isBlank()) {
                gap();
            } else {
                y += 3;
                wrapped(line, 14, theme.ink);
            }
        });
    }

    void small(String text) {
        y += 6;
        wrapped(text, 13, theme.faint);
    }

    void rule() {
        y += 12;
        add("<path d='M%d %dh%d' stroke='%s'/>", LEFT, y, room, theme.rule);
    }

    void monospaced(String text) {
        var rows = Pattern.compile("(?m)(?!$)(.{1,46}( |$)|.{46})")
                .matcher(text)
                .results()
                .toList();
        add(
                "<rect x='%d' y='%d' width='%d' height='%d' rx='4' fill='%s' stroke='%s'/>",
                LEFT, y + 8, room, rows.size() * 16 + 12, theme.box, theme.rule);
        y += 10;
        for (var row : rows) {
            y += 16;
            add(
                    "<text x='%d' y='%d' font-family='monospace' font-size='12' xml:space='preserve'>%s</text>",
                    LEFT + 7, y, escaped(row.group()));
        }
        y += 10;
    }

    /// Draws a colored bar beside whatever `content` adds.
    void accented(int color, Runnable content) {
        var top = y + 6;
        content.run();
        add("<rect x='%d' y='%d' width='4' height='%d' rx='2' fill='#%06x'/>", LEFT - 9, top + 18, y - top - 12, color);
    }

    /// `style` is `primary`, `danger` or empty.
    void button(String label, String style, boolean beginsRow) {
        var wide = (int) (width(label, 14) * BOLD_FACTOR) + 18;
        if (beginsRow || buttonsEnd + wide > LEFT + room) {
            buttonsEnd = LEFT;
            y += 42;
        }
        var fill = style.isEmpty() ? theme.box : style.equals("danger") ? "#d92b4b" : theme.primary;
        add(
                "<rect x='%d' y='%d' width='%d' height='32' rx='6' fill='%s' stroke='%s'/>",
                buttonsEnd, y - 32, wide, fill, style.isEmpty() ? theme.rule : fill);
        add(
                "<text x='%d' y='%d' text-anchor='middle' font-size='14' font-weight='bold' fill='%s'>%s</text>",
                buttonsEnd + wide / 2, y - 11, style.isEmpty() ? theme.ink : "#fff", escaped(label));
        buttonsEnd += wide + 8;
    }

    void picture(byte[] png) {
        var size = ByteBuffer.wrap(png);
        var high = room * size.getInt(20) / size.getInt(16);
        add(
                "<image x='%d' y='%d' width='%d' height='%d' href='data:image/png;base64,%s'/>",
                LEFT, y + 8, room, high, Base64.getEncoder().encodeToString(png));
        add(
                "<rect x='%d' y='%d' width='%d' height='%d' rx='3' fill='none' stroke='%s'/>",
                LEFT, y + 8, room, high, theme.rule);
        y += high + 8;
    }

    private void wrapped(String line, int size, String color) {
        var styles = new HashSet<String>();
        var row = new StringBuilder();
        var taken = 0.0;
        for (var word : Pattern.compile("[^ ]{1,48} *")
                .matcher(line)
                .results()
                .map(MatchResult::group)
                .toList()) {
            var wide = width(word.replaceAll("[\1-\3]", ""), size)
                    * (styles.contains(BOLD) || word.contains(BOLD) ? BOLD_FACTOR : 1);
            if (taken + wide > room && taken > 0) {
                row(row.toString(), size, color);
                row.setLength(0);
                taken = 0;
            }
            taken += wide;
            for (var piece : word.splitWithDelimiters("[\1-\3]", 0)) {
                if (!List.of(BOLD, CODE, MENTION).contains(piece)) {
                    row.append(styled(piece, styles));
                } else if (!styles.remove(piece)) {
                    styles.add(piece);
                }
            }
        }
        row(row.toString(), size, color);
    }

    private String styled(String text, Set<String> styles) {
        var style = (styles.contains(BOLD) ? " font-weight='bold'" : "")
                + (styles.contains(CODE)
                        ? " fill='" + theme.code + "'"
                        : styles.contains(MENTION) ? " fill='" + theme.mention + "'" : "");
        var drawn = withPlainSymbols(escaped(text));
        return style.isEmpty() || text.isEmpty() ? drawn : "<tspan" + style + ">" + drawn + "</tspan>";
    }

    /// A card's symbols must show where no font has emoji.
    private static String withPlainSymbols(String text) {
        return text.replace("🟢", "<tspan fill='#2eb67d' font-size='19'>●</tspan>")
                .replace("🔴", "<tspan fill='#e01e5a' font-size='19'>●</tspan>")
                .replace("🟡", "<tspan fill='#ecb22e' font-size='19'>●</tspan>")
                .replace("✅", "<tspan fill='#2eb67d'>✓</tspan>");
    }

    private void row(String row, int size, String color) {
        y += size * 4 / 3;
        add("<text x='%d' y='%d' font-size='%d' fill='%s'>%s</text>", LEFT, y, size, color, row);
    }

    /// Estimates the width, since SVG does not wrap text. It assumes DejaVu Sans, which is wider than Arial and takes
    /// its place on many systems.
    private static double width(String text, int size) {
        return size * text.codePoints().mapToDouble(ChatColumn::widthInEms).sum();
    }

    private static double widthInEms(int character) {
        if (character > 0x2600) {
            return 1.25;
        }
        if (" iljI.,:;'·|/".indexOf(character) >= 0) {
            return 0.31;
        }
        if ("tfr\"()-".indexOf(character) >= 0) {
            return 0.4;
        }
        if ("mwMW@".indexOf(character) >= 0) {
            return 0.95;
        }
        return Character.isUpperCase(character) ? 0.72 : Character.isDigit(character) ? 0.64 : 0.615;
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
