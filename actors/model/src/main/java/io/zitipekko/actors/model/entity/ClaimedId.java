package io.zitipekko.actors.model.entity;

/**
 * The external id with which an identity logged in without an authenticator. A certificate of a third party's authority
 * contained it. The session stays valid only while the authority has the same claim and the identity has the same
 * external id.
 *
 * @param claim the authority's claim at the log-in
 * @param externalId the identity's external id at the log-in
 */
public record ClaimedId(ExternalIdClaim claim, String externalId) {}
