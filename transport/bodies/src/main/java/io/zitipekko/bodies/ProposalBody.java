package io.zitipekko.bodies;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.SchemaRef;
import java.util.List;

/** A network file that narrows a subnet, wildcard or port range to what was used. */
public record ProposalBody(
        @Doc("What the history covers, such as '30 days'.") String period,
        @Doc("What the history lacks.") List<String> gaps,
        @Doc("What to check before the file is applied.") List<String> notes,
        List<Service> services,
        @SchemaRef("NetworkFile") JsonNode file) {
    public record Service(String name, String destination, long connections, List<String> allow) {}
}
