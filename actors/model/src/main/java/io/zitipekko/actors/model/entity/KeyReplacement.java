package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.KeyReplacementId;

/**
 * An administrator's decision that the keys of one kind must no longer be used.
 *
 * @param generation counts these decisions. Keys from a lower generation are outdated
 */
public record KeyReplacement(KeyReplacementId id, Meta meta, String name, long generation) implements Entity {}
