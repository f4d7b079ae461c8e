package io.zitipekko.actors.tunneler.overlay;

/** The cost and precedence of a terminator. */
public record Rank(int cost, Precedence precedence) {
    public static final int MAX_COST = 65_535;
    public static final Rank DEFAULT = new Rank(0, Precedence.DEFAULT);
}
