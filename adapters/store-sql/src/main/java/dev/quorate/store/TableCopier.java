package dev.quorate.store;

import dev.quorate.store.table.NulReplacer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Copies rows between SQLite and PostgreSQL, whose tables are the same. Hashes and signatures cover only the values,
/// so they still fit afterwards.
final class TableCopier {
    private static final int BATCH_ROWS = 100;

    private TableCopier() {}

    /// Returns the tables of a store in SQLite, each after those that it refers to.
    static List<String> listTables(Connection sqlite) throws SQLException {
        var names = new ArrayList<String>();
        try (var statement = sqlite.createStatement();
                var rows = statement.executeQuery("select name from sqlite_master where type = 'table'"
                        + " and name <> 'schema_history' and name not like 'sqlite%' order by rowid")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    /// Begins a transaction in PostgreSQL that may wait for a slow disk at the other end. A bot's may not.
    static void beginTransaction(Connection postgresql) throws SQLException {
        postgresql.setAutoCommit(false);
        try (var statement = postgresql.createStatement()) {
            statement.execute("set local idle_in_transaction_session_timeout = '1min'");
        }
    }

    /// Replaces the rows of these tables in one transaction. Skips those that an older `from` does not have.
    static void copyTables(List<String> tables, Connection from, Connection to) throws SQLException {
        to.setAutoCommit(false);
        for (var table : tables) {
            try (var found = from.getMetaData().getTables(null, from.getSchema(), table, null)) {
                if (found.next()) {
                    copyTable(quoteName(table), from, to);
                }
            }
        }
        to.commit();
    }

    private static void copyTable(String table, Connection from, Connection to) throws SQLException {
        try (var clear = to.createStatement();
                var select = from.createStatement()) {
            clear.execute("delete from " + table);
            select.setFetchSize(BATCH_ROWS);
            try (var rows = select.executeQuery("select * from " + table)) {
                insertRows(table, rows, to);
            }
        }
    }

    private static void insertRows(String table, ResultSet rows, Connection to) throws SQLException {
        var columns = new ArrayList<String>();
        for (var column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            columns.add(quoteName(rows.getMetaData().getColumnName(column)));
        }
        try (var insert = to.prepareStatement("insert into " + table + " (" + String.join(", ", columns) + ") values ("
                + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")")) {
            for (var count = 1L; rows.next(); count++) {
                for (var column = 1; column <= columns.size(); column++) {
                    var value = rows.getObject(column);
                    insert.setObject(column, value instanceof String text ? NulReplacer.replaceNul(text) : value);
                }
                insert.addBatch();
                if (count % BATCH_ROWS == 0) {
                    insert.executeBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static String quoteName(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
