package io.zitipekko.actors.controller.event.fabric;

/** What the two ends of a connection have reported about its direct path. Each can lie, so the larger count holds. */
public record DirectBytes(long clientSent, long clientReceived, long hostSent, long hostReceived) {
    public static final DirectBytes NONE = new DirectBytes(0, 0, 0, 0);

    public static DirectBytes ofClient(UsageEvent.Circuit usage) {
        return new DirectBytes(usage.bounded("direct.ingress.rx"), usage.bounded("direct.ingress.tx"), 0, 0);
    }

    public static DirectBytes ofHost(UsageEvent.Circuit usage) {
        return new DirectBytes(0, 0, usage.bounded("direct.egress.rx"), usage.bounded("direct.egress.tx"));
    }

    public DirectBytes plus(DirectBytes more) {
        return new DirectBytes(
                clientSent + more.clientSent,
                clientReceived + more.clientReceived,
                hostSent + more.hostSent,
                hostReceived + more.hostReceived);
    }

    public long toHost() {
        return Math.max(clientSent, hostReceived);
    }

    public long toClient() {
        return Math.max(clientReceived, hostSent);
    }

    public long total() {
        return toHost() + toClient();
    }
}
