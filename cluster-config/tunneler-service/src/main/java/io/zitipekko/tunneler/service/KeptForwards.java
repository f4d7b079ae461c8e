package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.network.Network;
import io.zitipekko.actors.tunneler.network.Owners;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The local ports that each start of {@code up} opens. They share their file with the other options that {@code up --service} keeps
 * for a user. That command writes it only while no tunneler runs. Blocks.
 */
public record KeptForwards(Path home) {
    public static final String FILE = "service-ports";
    public static final String PREFIX = "--forward=";
    /** Where a local port listens. */
    public static final String LOOPBACK = "127.0.0.1";

    private static final int MAX_BYTES = 1 << 16;

    List<Forward> read() throws IOException {
        return lines().stream()
                .filter(line -> line.startsWith(PREFIX))
                .flatMap(line -> Forward.parse(line.substring(PREFIX.length()), LOOPBACK).stream())
                .filter(forward -> forward.bind().port() > 0)
                .distinct()
                .toList();
    }

    /** The tunneler may be the only way into this machine, so it starts without them. */
    public List<Forward> readOrWarn() {
        try {
            return read();
        } catch (IOException e) {
            Invocation.err().println("warning: the kept local ports stay closed: " + Explanation.of(e));
            return List.of();
        }
    }

    /** Those that lead to one of these networks. */
    public List<Forward> leadingTo(List<Network> some, List<Network> all) throws IOException {
        Owners owners = Owners.of(all);
        Set<String> names = some.stream().map(Network::name).collect(Collectors.toSet());
        return read().stream()
                .filter(port -> port.network(owners).filter(names::contains).isPresent())
                .toList();
    }

    /** Only while no tunneler runs. */
    public void remove(Forward port) throws IOException {
        write(read().stream().filter(other -> !other.equals(port)).toList());
    }

    void write(List<Forward> forwards) throws IOException {
        String text = Stream.concat(
                        lines().stream().filter(line -> !line.isEmpty() && !line.startsWith(PREFIX)),
                        forwards.stream().map(forward -> PREFIX + forward))
                .collect(Collectors.joining("\n", "", "\n"));
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new CommandFailure("the kept ports need more than " + MAX_BYTES + " bytes: remove some");
        }
        PkiFolder.write(home.resolve(FILE), text, "rw-------");
    }

    private List<String> lines() throws IOException {
        Path file = home.resolve(FILE);
        return Files.exists(file)
                ? SavedText.read(file, MAX_BYTES).lines().map(String::strip).toList()
                : List.of();
    }
}
