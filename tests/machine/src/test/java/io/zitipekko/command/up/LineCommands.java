package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.Main;
import io.zitipekko.overlay.Running;
import io.zitipekko.terminal.Invocation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs each line of standard input as a command, so that a test needs few JVMs. One that starts with {@code &} keeps running,
 * until a line such as {@code stop server} names it.
 */
public final class LineCommands {
    private LineCommands() {}

    /** Has this process run a command, and waits for its end. */
    static Running.Result attempt(Running process, String command) {
        int before = process.output().length();
        String end = process.send(command).awaitLine("exit code ");
        return new Running.Result(
                Integer.parseInt(end.replaceFirst(".*exit code ", "")),
                process.output().substring(before));
    }

    /** The output of a command that must succeed. */
    public static String run(Running process, String command) {
        Running.Result result = attempt(process, command);
        assertThat(result.exitCode()).as(command + "\n" + result.output()).isZero();
        return result.output();
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Map<String, Thread> running = new HashMap<>();
        Invocation own = new Invocation(InputStream.nullInputStream(), System.out, System.err, Invocation.logins());
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.replaceFirst("^& ", "").split(" ");
            if (line.startsWith("&")) {
                running.put(words[0], new Thread(() -> Main.run(own, words)));
                running.get(words[0]).start();
            } else if (words[0].equals("stop")) {
                running.get(words[1]).interrupt();
                running.get(words[1]).join();
                System.out.println("exit code 0");
            } else {
                System.out.println("exit code " + Main.run(own, words));
            }
        }
        Runtime.getRuntime().halt(0);
    }
}
