/** The entity types of people: their devices, groups, SSO providers and SCIM tokens. */
@NullMarked
package io.zitipekko.actors.model.type.people;

import org.jspecify.annotations.NullMarked;
