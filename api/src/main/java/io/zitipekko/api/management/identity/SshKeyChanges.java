package io.zitipekko.api.management.identity;

import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.SshKey;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SshKeyId;
import io.zitipekko.actors.model.type.ssh.SshKeys;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.management.entity.Writes;
import io.zitipekko.bodies.SshKeyBody;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Lists, adds and removes a person's SSH keys, for that person's portal and for administrators. */
public record SshKeyChanges(Writes writes, TimeOrderedIds ids) {

    private static SshKeyBody body(SshKey key) {
        String fingerprint = SshPublicKey.parse(key.key()).fingerprint();
        return new SshKeyBody(
                key.id().value(), key.name(), key.key(), fingerprint, key.meta().createdAt());
    }

    /** Oldest first. */
    public static List<SshKeyBody> all(ModelView view, PersonId person) {
        return SshKeys.of(view, person).stream()
                .map(SshKeyChanges::body)
                .sorted(Comparator.comparing(SshKeyBody::createdAt).thenComparing(SshKeyBody::id))
                .toList();
    }

    public CompletionStage<SshKeyBody> add(RequestContext request, Proposal.Author author, PersonId person) {
        // A missing key gets the same advice as an empty one.
        SshKeyBody.Create body = request.json().hasNonNull("key")
                ? request.body(SshKeyBody.Create.class)
                : new SshKeyBody.Create("", Optional.empty());
        SshPublicKey parsed;
        try {
            parsed = SshPublicKey.parse(body.key());
        } catch (IllegalArgumentException refusal) {
            // The answer lacks the value, which may be a private key.
            throw ApiErrors.couldNotValidate("key", String.valueOf(refusal.getMessage()), null);
        }
        String name = body.name().filter(given -> !given.isBlank()).orElse(shortened(parsed.comment()));
        Entity.Meta meta = Entity.Meta.created(request.now(), Map.of());
        SshKey key = new SshKey(new SshKeyId(ids.next()), meta, person, parsed.toString(), name.strip());
        return writes.put(author, List.of(new Change.Put<>(SshKeys.TYPE, key, null)))
                .thenApply(_ -> body(key));
    }

    private static String shortened(String comment) {
        int most = SshKeys.MAX_NAME_LENGTH;
        return comment.length() <= most
                ? comment
                : comment.substring(0, Character.isLowSurrogate(comment.charAt(most)) ? most - 1 : most);
    }

    /** The answer is the same for another person's key as for none. */
    public CompletionStage<Void> remove(RequestContext request, Proposal.Author author, PersonId person) {
        SshKeyId id = request.id("keyId", SshKeyId::new);
        return writes.derived(author, view -> {
            if (view.get(SshKeys.TYPE, id)
                    .filter(key -> key.personId().equals(person))
                    .isEmpty()) {
                throw ApiErrors.notFound("this person has no such SSH key");
            }
            return List.of(new Change.Delete(SshKeys.TYPE, id));
        });
    }
}
