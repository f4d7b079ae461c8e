package io.zitipekko.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** A small source tree with some of the project's scripts, and a shell in it that knows nothing of the user. */
record SourceTree(Path folder) {
    record Result(int code, String output) {}

    SourceTree with(String... files) throws IOException {
        for (String file : files) {
            write(file, Files.readString(Path.of("..", file)));
        }
        return this;
    }

    void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    Result attempt(String commands) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        "bash",
                        "-euo",
                        "pipefail",
                        "-c",
                        "say() { echo \"$1\" >&2; }; die() { say \"$1\"; exit 1; }\n" + commands)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        shell.environment().clear();
        shell.environment()
                .putAll(Map.of(
                        "PATH", folder.resolve("bin") + ":" + System.getenv("PATH"),
                        "GIT_CONFIG_NOSYSTEM", "1",
                        "GIT_AUTHOR_NAME", "test",
                        "GIT_COMMITTER_NAME", "test",
                        "GIT_COMMITTER_DATE", "1798276179 +0000",
                        "EMAIL", "test@example.net"));
        Process process = shell.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        return new Result(process.waitFor(), output);
    }

    /** Returns the output of commands that must succeed. */
    String run(String commands) throws IOException, InterruptedException {
        Result result = attempt(commands);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    /** Returns the short id of a new commit with all files. */
    String commit() throws IOException, InterruptedException {
        return run("[ -e .git ] || git init -q -b main; git add -A; git commit -qm change; git rev-parse HEAD")
                .substring(0, 8);
    }
}
