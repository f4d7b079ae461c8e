package io.zitipekko.actors.controller.fabric.link;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.actors.controller.status.LinkStatus;
import io.zitipekko.actors.model.id.RouterId;
import java.util.List;

/**
 * The dialing router's report about one of its links (protocol/03 section 9.5).
 *
 * @param stateIteration version of {@code connections}; an older report is ignored
 */
@RecordBuilder
public record LinkReport(
        LinkId id,
        RouterId dest,
        String protocol,
        String dialAddress,
        int iteration,
        int stateIteration,
        List<LinkStatus.Connection> connections)
        implements LinkReportBuilder.With {
    public LinkReport {
        connections = List.copyOf(connections);
    }
}
