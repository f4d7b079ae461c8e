package io.zitipekko.command.up;

import io.zitipekko.command.CommandLines;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Runs each line of standard input as a command, so that a test needs few JVMs. One that starts with {@code &} keeps running. */
public final class LineCommands {
    private LineCommands() {}

    public static void main(String[] args) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.replaceFirst("^& ", "").split(" ");
            if (line.startsWith("&")) {
                new Thread(() -> CommandLines.run(words)).start();
            } else {
                System.out.println("exit code " + CommandLines.run(words));
            }
        }
        Runtime.getRuntime().halt(0);
    }
}
