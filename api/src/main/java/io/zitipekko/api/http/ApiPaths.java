package io.zitipekko.api.http;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Cleans and decodes request paths and queries, and resolves aliases of paths. Old clients and the Java SDK send paths without a prefix, with double
 * slashes or with a trailing slash. protocol/05 section 1.2.
 */
final class ApiPaths {
    private static final List<String> CLIENT = List.of("edge", "client", "v1");
    private static final List<String> EST = List.of(".well-known", "est", "cacerts");
    /** C SDKs of the releases 1.1.0 to 1.4.4 leave out the first segment, {@code oidc}. */
    private static final List<String> OPENID = List.of(".well-known", "openid-configuration");

    /** APIs that a config file may leave out, and whose binding is named like their path. */
    private static final Set<String> OPTIONAL = Set.of("metrics", "health-checks", "fabric");

    private static final int MAX_PARAMETERS = 100;

    private ApiPaths() {}

    /**
     * The segments of the cleaned path, with aliases resolved.
     *
     * @param raw the path as sent, without the query
     * @param claimed first segments of all offered APIs. Paths outside all APIs belong to the client API
     */
    static List<String> segments(String raw, Set<String> claimed) {
        List<String> clean = clean(raw);
        if (clean.isEmpty() || clean.equals(List.of("version")) || clean.equals(CLIENT)) {
            return join(CLIENT, List.of("version"));
        }
        if (clean.equals(List.of("edge", "management", "v1"))) {
            return join(clean, List.of("version"));
        }
        if (clean.equals(EST) || clean.equals(join(List.of("edge", "management", "v1"), EST))) {
            return join(CLIENT, EST);
        }
        if (clean.equals(OPENID) && claimed.contains("oidc")) {
            return join(List.of("oidc"), OPENID);
        }
        if (clean.size() >= 2 && clean.get(0).equals("edge") && clean.get(1).equals("v1")) {
            List<String> rest = clean.subList(2, clean.size());
            return join(CLIENT, rest.isEmpty() ? List.of("version") : rest);
        }
        String first = clean.get(0);
        return claimed.contains(first) || first.equals("edge") || first.equals("fabric") || first.equals(".well-known")
                ? clean
                : join(CLIENT, clean);
    }

    /**
     * Says why nothing answers at a path.
     *
     * @param raw the path as sent
     * @param resolved the path that was looked up
     */
    static String notFound(String raw, String resolved, Set<String> claimed) {
        String first = clean(raw).stream().findFirst().orElse("");
        return OPTIONAL.contains(first) && !claimed.contains(first)
                ? "this web server does not serve /" + first + ": add '- binding: " + first
                        + "' to its 'apis' in the config file"
                        + (first.equals("metrics") ? ", with the option scrapeCert" : "") + ", and restart the node"
                : "path " + resolved + " was not found";
    }

    /** Splits the path before decoding, so that an encoded slash stays inside its segment. */
    private static List<String> clean(String raw) {
        List<String> out = new ArrayList<>();
        for (String part : raw.split("/", -1)) {
            String segment = decode(part, false);
            if (segment.isEmpty() || segment.equals(".")) {
                continue;
            }
            if (segment.equals("..")) {
                if (!out.isEmpty()) {
                    out.remove(out.size() - 1);
                }
            } else {
                out.add(segment);
            }
        }
        return out;
    }

    /** The parameters of a raw query, with all values of a name in order. Reads at most 100 parameters. */
    static Map<String, List<String>> query(String raw) {
        Map<String, List<String>> out = new LinkedHashMap<>();
        int count = 0;
        for (String pair : raw.split("&", -1)) {
            if (pair.isEmpty() || ++count > MAX_PARAMETERS) {
                continue;
            }
            int equals = pair.indexOf('=');
            String name = decode(equals < 0 ? pair : pair.substring(0, equals), true);
            String value = equals < 0 ? "" : decode(pair.substring(equals + 1), true);
            out.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(value);
        }
        return out;
    }

    /** Percent-decodes UTF-8. An invalid escape stays unchanged, and the reader of the value decides about it. */
    private static String decode(String text, boolean plusIsSpace) {
        if (text.indexOf('%') < 0 && (!plusIsSpace || text.indexOf('+') < 0)) {
            return text;
        }
        byte[] in = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(in.length);
        for (int i = 0; i < in.length; i++) {
            if (in[i] == '%' && i + 2 < in.length && hex(in[i + 1]) >= 0 && hex(in[i + 2]) >= 0) {
                out.write(hex(in[i + 1]) << 4 | hex(in[i + 2]));
                i += 2;
            } else {
                out.write(plusIsSpace && in[i] == '+' ? ' ' : in[i]);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    private static int hex(byte b) {
        return Character.digit(b, 16);
    }

    private static List<String> join(List<String> head, List<String> tail) {
        List<String> out = new ArrayList<>(head);
        out.addAll(tail);
        return out;
    }
}
