package io.zitipekko.actors.model.type.people;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.EntityType;
import io.zitipekko.actors.model.EntityType.Key;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Group;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.GroupId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.FieldRules;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The entity type of SCIM's groups, and the keys of all groups. A group's role attribute is {@code group:KEY}. */
public final class Groups {

    private static final int MAX_KEY_LENGTH = 512;
    private static final int MAX_ESCAPED_LENGTH = 256;

    /** What is invisible, or would split a list on a command line. */
    private static final String UNSAFE = "[\\p{C}\\p{Z},&&[^ ]]|^ | $";

    private static final Pattern NOT_IN_KEYS = Pattern.compile(UNSAFE);

    /** A colon would let one provider name the groups of another. A tilde marks a shortened name. */
    private static final Pattern ESCAPED = Pattern.compile(UNSAFE + "|[:%~]");

    private static final Pattern PERCENT_ENCODED = Pattern.compile("(?:%[0-9A-F]{2})++");
    private static final Pattern SHORTENED = Pattern.compile("[^~]{128,}~[0-9a-f]{64}");

    public static final Key<Group> BY_KEY = new Key<>("key", group -> List.of(group.key()));
    public static final Key<Group> BY_PROVIDER = new Key<>("providerId", group -> List.of(group.providerId()));

    private static final Key<Group> BY_NAME =
            new Key<>("name", group -> List.of(People.scoped(group.providerId(), People.lower(group.name()))));

    public static final EntityType<Group> TYPE = EntityType.named("groups", Group.class, GroupId::new)
            .unique(BY_NAME)
            .unique(BY_KEY)
            .key(BY_PROVIDER)
            .key(GroupNames.BY_SPELLING)
            .rules(new GroupRules())
            .build();

    private Groups() {}

    /**
     * The key of a provider's group. Different names get different keys.
     *
     * @param prefix empty for the first provider
     * @param name any text that is not empty
     */
    public static String key(String prefix, String name) {
        String escaped = ESCAPED.matcher(name).replaceAll(found -> percentEncoded(found.group()));
        if (escaped.length() > MAX_ESCAPED_LENGTH) {
            escaped = FieldRules.shortened(escaped, MAX_ESCAPED_LENGTH) + "~" + sha256(escaped);
        }
        return prefix.isEmpty() ? escaped : prefix + ":" + escaped;
    }

    /** The name in a key, without its prefix. */
    static String name(String key) {
        return unescaped(key.substring(key.indexOf(':') + 1));
    }

    /** Whether {@link #key} makes this text of some name, without a prefix. */
    static boolean isEscaped(String text) {
        return !text.contains(":")
                && isKey(text)
                && (SHORTENED.matcher(text).matches()
                        || key("", unescaped(text)).equals(text));
    }

    private static String unescaped(String text) {
        return PERCENT_ENCODED
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        new String(HexFormat.of().withPrefix("%").parseHex(found.group()), StandardCharsets.UTF_8)));
    }

    private static String percentEncoded(String text) {
        return HexFormat.of().withPrefix("%").withUpperCase().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /** A group without members. */
    public static Group create(
            Entities entities,
            GroupId id,
            SsoProvider provider,
            String name,
            @Nullable String externalId,
            Instant now) {
        String key = GroupNames.ofNew(entities, provider, name, externalId);
        return new Group(id, Meta.created(now, Map.of()), provider.id().value(), name, key, externalId);
    }

    static Optional<SsoProvider> provider(Entities entities, Group group) {
        return entities.get(SsoProviders.TYPE, new SsoProviderId(group.providerId()));
    }

    public static Optional<Group> byName(Entities entities, String providerId, String name) {
        return entities.find(TYPE, BY_NAME, People.scoped(providerId, People.lower(name)));
    }

    static boolean isKey(String key) {
        return !key.isEmpty()
                && key.length() <= MAX_KEY_LENGTH
                && !NOT_IN_KEYS.matcher(key).find();
    }

    static void checkKey(String field, String key) {
        if (!isKey(key)) {
            throw FieldRules.badItem(
                    field, key, "expected a group of 1 to " + MAX_KEY_LENGTH + " visible characters, without commas");
        }
    }

    private static final class GroupRules implements EntityType.Rules<Group> {

        @Override
        public void check(Group group, @Nullable Group before, Entities entities) {
            People.checkProvider(group.providerId());
            FieldRules.name(group.name());
            FieldRules.bounded("externalId", group.externalId());
            checkKey("key", group.key());
            if (before != null && !before.key().equals(group.key())) {
                throw FieldRules.invalid("key", group.key(), "cannot be changed, it is '" + before.key() + "'");
            }
        }

        @Override
        public void checkCreation(Group group, Entities entities) {
            ReservedAttributes.checkUnused(entities);
        }

        @Override
        public List<Change> onPut(Group group, @Nullable Group before, Entities entities) {
            if (before == null) {
                return GroupNames.adopt(entities, group);
            }
            if (before.name().equals(group.name()) && Objects.equals(before.externalId(), group.externalId())) {
                return List.of();
            }
            List<Change> changes = new ArrayList<>(GroupNames.remember(entities, before));
            // The administrators' group counts only under its name.
            entities.findAll(People.TYPE, People.BY_GROUP, group.key())
                    .forEach(member -> changes.addAll(People.inStep(member, entities)));
            return changes;
        }

        @Override
        public List<Change> onDelete(Group group, Entities entities) {
            List<Change> changes = new ArrayList<>(GroupNames.remember(entities, group));
            for (Person member : entities.findAll(People.TYPE, People.BY_SCIM_GROUP, group.key())) {
                Set<String> rest = new TreeSet<>(member.scimGroups());
                rest.remove(group.key());
                changes.add(new Change.Put<>(
                        People.TYPE, LocalGroups.handedOver(member.withScimGroups(rest), member), member));
            }
            return changes;
        }
    }
}
