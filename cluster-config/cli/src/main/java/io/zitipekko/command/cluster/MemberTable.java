package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the controllers of a network, with OpenZiti's columns, the number of the newest change that each one has, the
 * checksum of all changes up to there, and its problem. The API tells neither number nor checksum.
 */
final class MemberTable {
    private static final List<String> HEAD = List.of(
            "ID",
            "ADDRESS",
            "VOTER",
            "LEADER",
            "VERSION",
            "CONNECTED",
            "PREFERRED LEADER",
            "CHANGE",
            "CHECKSUM",
            "NOTE");

    private MemberTable() {}

    /** @param members a list with the fields of OpenZiti's {@code list-members} */
    static void print(JsonNode members, PrintStream out) {
        List<List<String>> rows = new ArrayList<>(List.of(HEAD));
        members.forEach(member -> rows.add(List.of(
                member.path("id").asText(),
                member.path("address").asText(),
                member.path("voter").asText(),
                member.path("leader").asText(),
                member.path("version").asText("").isEmpty()
                        ? "-"
                        : member.path("version").asText(),
                member.path("connected").asText(),
                member.path("preferredLeader").asText(),
                member.path("index").asText("-"),
                member.path("checksum").asText("-"),
                member.path("note").asText(""))));
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                int at = column;
                int width = rows.stream()
                        .mapToInt(one -> one.get(at).length())
                        .max()
                        .orElse(0);
                line.append(row.get(column))
                        .append(" ".repeat(width - row.get(column).length() + 2));
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
