package io.zitipekko.command;

import io.zitipekko.terminal.Invocation;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs typical short commands in one process, so that the JVM can archive the classes that they need. Each class more in
 * that archive slows every command a little. It changes the network, which must be one made for it.
 *
 * <p>Arguments: the controller's {@code HOST:PORT}, an administrator's username and password, and an empty folder.
 */
public final class CommandTraining {
    private static final String COMMANDS = """
            version -v
            edge create service --help
            edge login CONTROLLER -u USER -p PASSWORD -y
            edge create service training -a training
            edge update service training -a trained
            edge create service-policy training Dial --service-roles @training --identity-roles #all
            edge create identity training --admin -o FOLDER/training.jwt
            enroll FOLDER/training.jwt
            edge login -f FOLDER/training.json -i certificate
            edge list services -i certificate
            edge list services
            api GET /edge/management/v1/version
            edge list identities -j
            list edge-routers
            edge delete service-policy training
            edge delete service training
            edge delete identity training
            edge logout
            """;

    private CommandTraining() {}

    public static void main(String[] args) {
        if (args.length != 4) {
            throw new IllegalArgumentException("expected: HOST:PORT USER PASSWORD FOLDER");
        }
        // The training's address needs no lookup, but most do.
        var _ = new InetSocketAddress("localhost", 0);
        Invocation training = new Invocation(System.in, System.out, System.err, Path.of(args[3]));
        for (String command : COMMANDS.lines().toList()) {
            String[] words = Stream.of(command.split(" "))
                    .map(word -> filled(word, args))
                    .toArray(String[]::new);
            // It exits after a failure.
            training.during(() -> {
                Main.main(words);
                return 0;
            });
        }
    }

    private static String filled(String word, String[] args) {
        return switch (word) {
            case "CONTROLLER" -> args[0];
            case "USER" -> args[1];
            case "PASSWORD" -> args[2];
            default ->
                word.startsWith("FOLDER/")
                        ? Path.of(args[3], word.substring("FOLDER/".length())).toString()
                        : word;
        };
    }
}
