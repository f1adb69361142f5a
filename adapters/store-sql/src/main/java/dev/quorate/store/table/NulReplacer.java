package dev.quorate.store.table;

import java.sql.Types;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.argument.AbstractArgumentFactory;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.config.ConfigRegistry;

/// Replaces NUL with the Unicode replacement character, because a chat may send NUL and PostgreSQL cannot store it in
/// text. Bodies are stored unchanged, because JSON escapes NUL.
public final class NulReplacer extends AbstractArgumentFactory<String> {
    private static final char REPLACEMENT = '\ufffd';

    private NulReplacer() {
        super(Types.VARCHAR);
    }

    public static Jdbi install(Jdbi database) {
        return database.registerArgument(new NulReplacer());
    }

    public static String replaceNul(String text) {
        return text.replace('\0', REPLACEMENT);
    }

    @Override
    protected Argument build(String value, ConfigRegistry config) {
        return (position, statement, _) -> statement.setString(position, replaceNul(value));
    }
}
