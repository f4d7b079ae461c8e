package io.zitipekko.stacks;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.resource.ClientResources;
import io.zitipekko.netty.ZitiLettuce;
import io.zitipekko.sdk.socket.ZitiSocketFactory;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Tcp;

/** Clients of real databases, which repeat the text. Neither reconnects, so a lost connection fails a call. */
final class DatabaseStacks {
    private DatabaseStacks() {}

    static Stack.Call lettuce(Stack.Ends ends) throws IOException {
        int port = FreePorts.neighbors(1);
        serve(ends, port, "exec redis-server --bind 127.0.0.1 --port " + port + " --save ''");
        ClientResources resources =
                ZitiLettuce.configure(ClientResources.builder(), ends.client()).build();
        RedisClient client = RedisClient.create(resources, "redis://" + ends.service());
        client.setOptions(ClientOptions.builder().autoReconnect(false).build());
        ends.closeLater(() -> resources.shutdown(0, 10, TimeUnit.SECONDS).sync());
        ends.closeLater(client);
        RedisCommands<String, String> redis = client.connect().sync();
        return redis::echo;
    }

    /** @param identityFile of the client's login */
    static Stack.Call jdbc(Stack.Ends ends, Path identityFile, Path data) throws IOException {
        int port = FreePorts.neighbors(1);
        // PostgreSQL does not run as root.
        String bin = "unshare --map-user=65534 --map-group=65534 $(ls -d /usr/lib/postgresql/*/bin | tail -n 1)";
        serve(
                ends,
                port,
                bin + "/initdb -D '" + data + "' -U app -A trust --no-sync --no-locale && exec " + bin
                        + "/postgres -D '" + data + "' -h 127.0.0.1 -k '' -p " + port);
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:postgresql://" + ends.service() + "/postgres?user=app&socketFactory="
                + ZitiSocketFactory.class.getName());
        config.addDataSourceProperty("socketFactoryArg", identityFile.toString());
        config.setMaximumPoolSize(1);
        config.setInitializationFailTimeout(60_000);
        HikariDataSource pool = new HikariDataSource(config);
        ends.closeLater(pool);
        // A temporary table ends with its connection.
        try (Connection connection = pool.getConnection()) {
            connection.createStatement().execute("create temporary table kept as select 1");
        } catch (SQLException e) {
            throw new IOException(e);
        }
        return text -> {
            try (Connection connection = pool.getConnection();
                    PreparedStatement query = connection.prepareStatement("select ?::text from kept")) {
                query.setString(1, text);
                ResultSet row = query.executeQuery();
                row.next();
                return row.getString(1);
            }
        };
    }

    /** Starts a database, and hosts its port as the service. */
    private static void serve(Stack.Ends ends, int port, String command) throws IOException {
        Process database = new ProcessBuilder("sh", "-c", command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(true)
                .start();
        ends.closeLater(() -> {
            database.destroy();
            database.waitFor();
        });
        await(command)
                .atMost(Duration.ofSeconds(90))
                .failFast(() -> !database.isAlive())
                .ignoreExceptions()
                .untilAsserted(() -> new Socket("127.0.0.1", port).close());
        ends.host()
                .context()
                .bind(ends.service())
                .runForeach(
                        connection -> connection.handleWith(
                                Tcp.get(ends.system()).outgoingConnection("127.0.0.1", port), ends.system()),
                        ends.system());
        await().atMost(Duration.ofSeconds(90))
                .ignoreExceptions()
                .untilAsserted(() -> ends.client().dial(ends.service()).close());
    }
}
