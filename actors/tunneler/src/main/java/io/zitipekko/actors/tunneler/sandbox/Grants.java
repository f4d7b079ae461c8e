package io.zitipekko.actors.tunneler.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a strict {@link Job} gets beside its working directory, the system's files and a few harmless variables.
 *
 * @param readable existing paths that it can read but not change, even in the working directory
 * @param writable existing paths that it can change
 * @param variables {@code NAME} to pass one on, or {@code NAME=VALUE}
 */
public record Grants(List<Path> readable, List<Path> writable, List<String> variables) {
    private static final String HARMLESS = "PATH|HOME|USER|LOGNAME|SHELL|TERM|COLORTERM|TZ|LANG|LANGUAGE|LC_[A-Z]+";

    public Grants {
        readable = List.copyOf(readable);
        writable = List.copyOf(writable);
        variables = List.copyOf(variables);
    }

    /** Both are raw, see {@link Caller}. */
    List<String> environment(List<String> ofCaller) {
        List<String> wanted = variables.stream().map(Caller::raw).toList();
        Map<String, String> environment = new LinkedHashMap<>();
        for (String variable : ofCaller) {
            if (name(variable).matches(HARMLESS) || wanted.contains(name(variable))) {
                environment.putIfAbsent(name(variable), variable);
            }
        }
        if (home().isEmpty()) {
            environment.put("HOME", "HOME=/tmp");
        }
        wanted.stream().filter(set -> set.contains("=")).forEach(set -> environment.put(name(set), set));
        return List.copyOf(environment.values());
    }

    private static String name(String variable) {
        return variable.split("=", 2)[0];
    }

    /** Services and containers may have none, or {@code /}. */
    private static Optional<Path> home() {
        return folder(System.getenv().getOrDefault("HOME", ""));
    }

    private static Optional<Path> folder(String name) {
        return Optional.of(Path.of(name))
                .filter(path -> path.isAbsolute() && path.normalize().getNameCount() > 0 && Files.isDirectory(path));
    }

    /**
     * For {@link FileView}.
     *
     * @param hidden real paths
     */
    List<String> layers(Path workingDirectory, List<Path> hidden) throws IOException {
        List<String> layers = new ArrayList<>();
        boolean open = workingDirectory.getNameCount() == 0;
        for (Path folder : emptied()) {
            layers.add(FileView.EMPTY + folder.toRealPath());
            open |= folder.toRealPath().equals(workingDirectory);
        }
        boolean granted = false;
        for (Path path : Stream.concat(writable.stream(), readable.stream()).toList()) {
            Path real = path.toRealPath();
            if (hidden.stream().anyMatch(real::startsWith)) {
                throw new IOException(path + " is hidden, so --read and --write cannot show it: pass a copy");
            }
            granted |= real.equals(workingDirectory);
        }
        if (open && !granted) {
            throw new IOException("--strict would open all of " + workingDirectory + ", the working directory: run the"
                    + " command elsewhere, or allow that with '--read .' or '--write .'");
        }
        layers.add(FileView.WRITE + workingDirectory);
        writable.forEach(path -> layers.add(FileView.WRITE + path.toAbsolutePath()));
        readable.forEach(path -> layers.add(FileView.READ + path.toAbsolutePath()));
        return layers;
    }

    private static List<Path> emptied() throws IOException {
        List<Path> folders = new ArrayList<>();
        home().ifPresent(folders::add);
        // ssh and Java take the home from the user database. That of a system user may be /bin.
        Optional<Path> ofDatabase = folder(System.getProperty("user.home", ""));
        if (ofDatabase.isPresent()
                && Files.getAttribute(ofDatabase.get(), "unix:uid").equals(OwnProcess.user())) {
            folders.add(ofDatabase.get());
        }
        Stream.of("/tmp", "/var/tmp", "/run/user", System.getenv().getOrDefault("XDG_RUNTIME_DIR", ""))
                .forEach(name -> folder(name).ifPresent(folders::add));
        return folders;
    }

    /** The values of variables may be secrets. */
    @Override
    public String toString() {
        return "Grants[readable=" + readable + ", writable=" + writable + "]";
    }
}
