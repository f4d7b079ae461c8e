package io.zitipekko.api.specification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the OpenAPI schemas of the types that the given files name as {@code Api.NAME}. It needs the program's jars on its class path. */
final class PageTypes {

    private static final Pattern TYPE = Pattern.compile("\\bApi\\.(\\w+)");

    /** These have the records of the pages' own routes. */
    private static final List<String> PACKAGES = List.of(
            "io.zitipekko.api.dashboard.",
            "io.zitipekko.api.portal.",
            "io.zitipekko.api.history.",
            "io.zitipekko.api.history.sentence.",
            "io.zitipekko.actors.controller.history.");

    private PageTypes() {}

    public static void main(String[] files) throws IOException {
        Schemas schemas = new Schemas(new Descriptions("management"));
        schemas.of("NetworkFile");
        for (String file : files) {
            TYPE.matcher(Files.readString(Path.of(file))).results().forEach(found -> add(found.group(1), schemas));
        }
        System.out.println(schemas.components());
    }

    private static void add(String name, Schemas schemas) {
        schemas.named(name, () -> JavaSchemas.body(name)
                .or(() -> ofPage(name))
                .map(type -> new JavaSchemas(schemas).of(type, true))
                .orElseGet(() -> schemas.inline(name)));
    }

    /** {@code Tables.ServiceRow} has the name {@code TablesServiceRow}, and {@code PortalRoutes.Opened} the name {@code Opened}. */
    private static Optional<Class<?>> ofPage(String name) {
        List<String> candidates = IntStream.range(1, name.length())
                .mapToObj(end -> name.substring(0, end) + "$" + name.substring(end))
                .collect(Collectors.toCollection(ArrayList::new));
        candidates.addAll(List.of(name, "DashboardRoutes$" + name, "PortalRoutes$" + name));
        return PACKAGES.stream()
                .flatMap(prefix ->
                        candidates.stream().flatMap(candidate -> JavaSchemas.find(prefix + candidate).stream()))
                .filter(Class::isRecord)
                .findFirst();
    }
}
