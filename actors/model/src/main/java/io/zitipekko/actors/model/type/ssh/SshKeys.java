package io.zitipekko.actors.model.type.ssh;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Reference;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SshKeyId;
import io.zitipekko.actors.model.type.FieldRules;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The entity type of people's SSH keys. */
public final class SshKeys {

    public static final int MAX_PER_PERSON = 10;
    public static final int MAX_NAME_LENGTH = 100;

    private static final Key<SshKey> BY_PERSON =
            new Key<>("personId", key -> List.of(key.personId().value()));

    public static final EntityType<SshKey> TYPE = EntityType.named("ssh-keys", SshKey.class, SshKeyId::new)
            .reference(Reference.cascade(BY_PERSON, () -> People.TYPE))
            .rules(SshKeys::check)
            .build();

    private SshKeys() {}

    public static List<SshKey> of(Entities entities, PersonId person) {
        return entities.findAll(TYPE, BY_PERSON, person);
    }

    private static void check(SshKey key, @Nullable SshKey before, Entities entities) {
        requireCanonical(key.key());
        if (key.name().length() > MAX_NAME_LENGTH) {
            throw FieldRules.invalid(
                    "name", key.name().length(), "expected at most " + MAX_NAME_LENGTH + " characters");
        }
        List<SshKey> others = of(entities, key.personId()).stream()
                .filter(other -> !other.id().equals(key.id()))
                .toList();
        if (others.stream().anyMatch(other -> other.key().equals(key.key()))) {
            throw refusal("this key has already been added");
        }
        if (others.size() >= MAX_PER_PERSON) {
            throw refusal("a person can have at most " + MAX_PER_PERSON + " keys: remove one first");
        }
    }

    private static ModelException refusal(String reason) {
        return new ModelException(ModelException.Kind.INVALID, reason, "key", null);
    }

    static void requireCanonical(String key) {
        if (SshPublicKey.tryParse(key)
                .filter(read -> read.toString().equals(key))
                .isEmpty()) {
            throw FieldRules.invalid("key", "", "expected the type and the Base64 of a public key");
        }
    }
}
