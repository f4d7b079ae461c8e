package io.zitipekko.tunneler.diagnosis;

import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.terminal.ByteText;
import io.zitipekko.transport.direct.PathReport;
import io.zitipekko.tunneler.protocol.TunnelerStatus;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** How connections travel, for people. It calls a path direct only while data takes it. */
public final class PathText {
    private PathText() {}

    /** @param network empty unless the machine is in several */
    public static TunnelerStatus.Paths row(PathReport report, String network) {
        return new TunnelerStatus.Paths(
                report.service() + (network.isEmpty() ? "" : "@" + network),
                report.hosted(),
                report.peer(),
                report.open(),
                report.direct(),
                report.directBytes(),
                report.routedBytes(),
                report.path().map(PathText::address).orElse(""),
                of(report));
    }

    static String of(PathReport report) {
        if (report.path().isEmpty()) {
            return report.whyNot().isEmpty()
                    ? "closed; it had a direct path"
                    : (report.open() == 0 ? "closed; it was routed: " : "routed: ") + report.whyNot();
        }
        PathReport.Path path = report.path().get();
        String way = "direct to " + address(path)
                + (path.roundTrip().isZero() ? "" : ", " + Terminal.millis(path.roundTrip()));
        return report.direct() > 0 ? way : "idle; while data flows, " + way;
    }

    /** For a connection that has carried no data. */
    static String ofSearch(PathReport report) {
        return report.path()
                .map(path -> "dialed through the routers; its data takes the direct path to " + address(path))
                .orElseGet(() -> of(report));
    }

    public static String withBytes(PathReport report) {
        return of(report) + " (so far " + ByteText.of(report.directBytes()) + " direct, "
                + ByteText.of(report.routedBytes()) + " routed)";
    }

    private static String address(PathReport.Path path) {
        return path.address().getAddress().getHostAddress();
    }

    /** What the identity's dials of a service have shown, preferably an open one. Empty if none has had the time. */
    public static Optional<PathReport> toService(ZitiContext ziti, String service) {
        return dials(ziti, service).filter(PathReport::isSettled).max(Comparator.comparing(PathReport::open));
    }

    static Stream<PathReport> dials(ZitiContext ziti, String service) {
        return TunnelerView.of(ziti).directPaths().reports().stream()
                .filter(report -> !report.hosted() && report.service().equals(service));
    }
}
