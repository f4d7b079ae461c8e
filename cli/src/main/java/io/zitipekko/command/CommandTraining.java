package io.zitipekko.command;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Runs typical short commands in one process, so that the JVM can archive the classes that they need. Each class more in
 * that archive slows every command a little. It changes the network, which must be one made for it.
 *
 * <p>Arguments: the controller's {@code HOST:PORT}, an administrator's username and password, and an empty folder.
 */
public final class CommandTraining {
    private static final String COMMANDS =
            """
            --help
            --version
            edge create service --help
            edge login CONTROLLER -u USER -p PASSWORD -y
            edge create service training -a training
            edge update service training -a trained
            edge create service-policy training Dial --service-roles @training --identity-roles #all
            edge create identity training -o FOLDER/training.jwt
            enroll FOLDER/training.jwt
            edge list services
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
        Invocation training = new Invocation(System.in, System.out, System.err, Path.of(args[3]));
        for (String command : COMMANDS.lines().toList()) {
            String[] words = Stream.of(command.split(" "))
                    .map(word -> filled(word, args))
                    .toArray(String[]::new);
            int code = training.during(() -> Main.run(words));
            if (code != 0) {
                System.exit(code);
            }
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
