package io.zitipekko.claims;

/** The kinds of claim, by who makes them. */
enum Topic {
    /** A device's own list of services. */
    SERVICE_LIST,
    EXPLAIN,
    FILE_TESTS,
    /** {@code plan}, and the previews of the dashboard. */
    PREVIEW,
    RECEIPT,
    TWIN,
    /** What a receipt has ended works again, although no report has listed it. */
    RETURN,
    COMPARE,
    /** Following the advice of {@code status} gives one person's access to another. */
    ADVICE,
    PROVIDERS_WORD,
    SECOND_FACTOR,
    FRESH_LOGIN,
    RESERVED_ACCESS,
    /** A partner's people are in the network's own groups, although no administrator was asked. */
    INHERITED_GROUP,
    /** A merge has made an administrator, likewise. */
    PROMOTION,
    /** A name has passed to another person, likewise. */
    FORMER_NAME,
    /** An account's cookie has opened more than the portal, or has added a device long after the password was given. */
    COOKIE,
    /** The value of a fixed header has gone where no administrator has sent it. */
    WEB_SECRET,
    /** A request that had to succeed. The state is unknown afterwards. */
    ANSWER
}
