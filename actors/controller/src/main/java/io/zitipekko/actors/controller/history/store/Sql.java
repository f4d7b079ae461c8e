package io.zitipekko.actors.controller.history.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/** A connection to an SQLite file. Prepares each statement once, and binds every value. Not thread-safe. */
final class Sql implements AutoCloseable {
    private static final int STEPS_BETWEEN_CHECKS = 100_000;

    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    Sql(Path file, boolean readOnly) throws SQLException, IOException {
        SqliteLibrary.require();
        if (readOnly && !Files.exists(file)) {
            throw new IOException("'" + file + "' does not exist");
        }
        SQLiteConfig config = new SQLiteConfig();
        config.setReadOnly(readOnly);
        config.setGetGeneratedKeys(false);
        // Otherwise a large statement needs a writable temp directory.
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        // As a URI, because the driver takes a question mark in a path for the start of options.
        connection = config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    static boolean isDamage(Exception failure) {
        return failure instanceof SQLException sql
                && (sql.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code
                        || sql.getErrorCode() == SQLiteErrorCode.SQLITE_NOTADB.code);
    }

    static boolean isInterrupt(Exception failure) {
        return failure instanceof SQLException sql && sql.getErrorCode() == SQLiteErrorCode.SQLITE_INTERRUPT.code;
    }

    /** Interrupts long statements once the condition holds. */
    void interruptWhen(BooleanSupplier condition) throws SQLException {
        ProgressHandler.setHandler(connection, STEPS_BETWEEN_CHECKS, new ProgressHandler() {
            @Override
            protected int progress() {
                return condition.getAsBoolean() ? 1 : 0;
            }
        });
    }

    /** Runs statements without values, each to its end. */
    void script(String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    /** @return the number of changed rows */
    int change(String statement, @Nullable Object... values) throws SQLException {
        return bound(statement, values).executeUpdate();
    }

    <T> List<T> rows(String statement, Row<T> reader, @Nullable Object... values) throws SQLException {
        List<T> all = new ArrayList<>();
        try (ResultSet rows = bound(statement, values).executeQuery()) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    /** The first column of the first row; empty without a row, or if it is null. */
    OptionalLong number(String statement, @Nullable Object... values) throws SQLException {
        try (ResultSet rows = bound(statement, values).executeQuery()) {
            Long number = rows.next() ? number(rows, 1) : null;
            return number == null ? OptionalLong.empty() : OptionalLong.of(number);
        }
    }

    static @Nullable Long number(ResultSet row, int column) throws SQLException {
        long number = row.getLong(column);
        return row.wasNull() ? null : number;
    }

    private PreparedStatement bound(String text, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = prepared.get(text);
        if (statement == null) {
            statement = connection.prepareStatement(text);
            prepared.put(text, statement);
        }
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** Rolls back what is not committed. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
