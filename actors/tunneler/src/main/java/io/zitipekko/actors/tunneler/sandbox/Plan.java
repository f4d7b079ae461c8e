package io.zitipekko.actors.tunneler.sandbox;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of {@link SandboxInit}, up to its command.
 *
 * @param folder has the socket to meet at, and the stand-ins, named by their place in {@code replaced}
 * @param dualStack whether the tunneler's JVM is
 * @param terminal whether the tunneler has one
 * @param capabilities that the command keeps
 * @param layers of the {@link FileView}; empty unless the job is strict
 */
record Plan(
        Path folder,
        boolean dualStack,
        boolean terminal,
        long capabilities,
        Caller caller,
        List<String> replaced,
        List<String> hidden,
        List<String> layers) {
    /** Ends each list. No path or layer looks like it. */
    private static final String END = "--";

    private static final int LISTS = 5;

    static Plan parse(List<String> arguments) {
        List<String> lists = arguments.subList(LISTS, arguments.size());
        List<String> rest = lists.subList(lists.indexOf(END) + 1, lists.size());
        List<String> last = rest.subList(rest.indexOf(END) + 1, rest.size());
        return new Plan(
                Path.of(arguments.get(0)),
                Boolean.parseBoolean(arguments.get(1)),
                Boolean.parseBoolean(arguments.get(2)),
                Long.parseLong(arguments.get(3)),
                Caller.parse(arguments.get(4)),
                lists.subList(0, lists.indexOf(END)),
                rest.subList(0, rest.indexOf(END)),
                last.subList(0, last.indexOf(END)));
    }

    List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of(
                folder.toString(),
                Boolean.toString(dualStack),
                Boolean.toString(terminal),
                Long.toString(capabilities),
                caller.text()));
        arguments.addAll(replaced);
        arguments.add(END);
        arguments.addAll(hidden);
        arguments.add(END);
        arguments.addAll(layers);
        arguments.add(END);
        return arguments;
    }

    Path socket() {
        return folder.resolve("socket");
    }

    Path standIn(int index) {
        return folder.resolve(Integer.toString(index));
    }
}
