package io.zitipekko.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.Table;

/**
 * The controllers of a network, with OpenZiti's columns, the number of the newest change that each one has, the
 * checksum of all changes up to there, and its problem.
 */
final class MemberTable {

    private MemberTable() {}

    /** @param members a list with the fields of OpenZiti's {@code list-members} */
    static Table of(JsonNode members) {
        Table table = new Table(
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
        members.forEach(member -> table.add(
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
                member.path("note").asText("")));
        return table;
    }
}
