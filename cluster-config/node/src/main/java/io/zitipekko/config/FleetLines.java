package io.zitipekko.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds and removes the lines of a config file that make its node a member of the actor cluster. Leaves the rest alone. */
public final class FleetLines {
    /** With its indented lines, and the blank lines and comments between them. */
    private static final Pattern SECTION = Pattern.compile("(?m)^fleet:.*(?:(?:\\R(?:#.*)?)++[ \\t].*)*+\\R?");

    private static final Pattern PORT = Pattern.compile("(?m)^([^#\\r\\n]*?\\bport: *)\\d+");
    private static final Pattern JOIN = Pattern.compile("(?m)^ +join: *[\"']?cluster\\b.*\\R?");
    /** Ends before the indentation of the section's first key. */
    private static final Pattern CTRL =
            Pattern.compile("(?m)^ctrl:[ \\t]*(?:#.*)?(\\R)(?:[ \\t]*(?:#.*)?\\R)*+(?=( +)\\w)");

    private FleetLines() {}

    /** @param host for a new section; one that exists keeps all but its port */
    public static String addToController(String file, String host, int port) {
        Matcher section = SECTION.matcher(file);
        if (section.find()) {
            String changed =
                    PORT.matcher(section.group()).replaceFirst(key -> Matcher.quoteReplacement(key.group(1) + port));
            return file.substring(0, section.start()) + changed + file.substring(section.end());
        }
        String newline = file.contains("\r\n") ? "\r\n" : "\n";
        return file.stripTrailing() + newline + "fleet: {host: " + MinimalConfigs.quoted(host) + ", port: " + port + "}"
                + newline;
    }

    /** Adds no {@code join} to a section {@code ctrl} that is written on one line, so check the result. */
    public static String addToRouter(String file, String host, int port) {
        String joining = JOIN.matcher(file).find() ? file : CTRL.matcher(file).replaceFirst("$0$2join: cluster$1");
        return addToController(joining, host, port);
    }

    public static String remove(String file) {
        return JOIN.matcher(SECTION.matcher(file).replaceAll("")).replaceAll("");
    }
}
