/**
 * {@code edge create} and {@code edge update} for the entities that control access: authentication policies, external JWT signers, authorities,
 * posture checks, authenticators, enrollments and revocations.
 */
@NullMarked
package io.zitipekko.command.edge.access;

import org.jspecify.annotations.NullMarked;
