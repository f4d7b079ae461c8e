package io.zitipekko.actors.model.type.holdings;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.type.people.Twins;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ways in which somebody's name may have been written. Two are alike if one {@link #seeks} a key that the other {@link #offers}, and
 * then the reverse holds too. So an index finds them, and no two are compared. Pure.
 */
final class NameForms {
    private enum Form {
        ADDRESS,
        /** {@code erinsmith}, for {@code Erin Smith}, {@code Smith, Erin} and {@code erin.smith@example.com}. */
        WHOLE,
        /** {@code erin}, {@code smith}, {@code esmith} and {@code erins}. */
        PART
    }

    /** The first two describe whoever offers it. */
    record Key(boolean account, boolean addressed, Form form, String text) {}

    private static final Pattern MARKS = Pattern.compile("[\\p{M}'’]");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern PREFIX_AND_SUFFIX = Pattern.compile("^[a-z0-9-]+:|-[2-9]$");
    private static final Pattern DEVICE_WORD = Pattern.compile(
            "(laptop|notebook|macbook|mbp|thinkpad|desktop|workstation|pc|mac|imac"
                    + "|phone|iphone|android|mobile|tablet|ipad|linux|windows|home|work|office|old|new|pro|air|)[0-9]*");

    private static final int MAX_ADDRESSES = 10;
    private static final int MAX_TEXT_LENGTH = 256;
    private static final List<Boolean> BOTH = List.of(false, true);

    /** Whether a company's provider knows them. It keeps its accounts apart, so only an address links two of them. */
    private final boolean account;

    private final Set<String> addresses = new LinkedHashSet<>();
    private final Set<String> wholes = new LinkedHashSet<>();
    private final Set<String> parts = new LinkedHashSet<>();

    private NameForms(boolean account) {
        this.account = account;
    }

    static NameForms of(Entities entities, Person person) {
        NameForms forms = new NameForms(!Twins.isInvited(entities, person));
        forms.add(
                person.providerId() == null
                        ? person.name()
                        : PREFIX_AND_SUFFIX.matcher(person.name()).replaceAll(""));
        Stream.of(person.email(), person.userName(), person.displayName()).forEach(forms::add);
        if (person.profile().get("name") instanceof Map<?, ?> name
                && name.get("givenName") instanceof String given
                && name.get("familyName") instanceof String family) {
            forms.add(given + " " + family);
        }
        if (person.profile().get("emails") instanceof List<?> emails) {
            emails.stream()
                    .limit(MAX_ADDRESSES)
                    .forEach(email -> forms.add(
                            email instanceof Map<?, ?> fields && fields.get("value") instanceof String address
                                    ? address
                                    : null));
        }
        return forms;
    }

    /** For an identity without a person, such as {@code erins-laptop}. It offers no parts, or {@code erin} would be like {@code erin-db}. */
    static NameForms of(Identity machine) {
        NameForms forms = new NameForms(false);
        forms.add(machine.externalId());
        if (machine.name().contains("@")) {
            forms.add(machine.name());
        } else {
            List<String> all = words(lower(machine.name()));
            List<String> owner = all.stream()
                    .filter(word -> !DEVICE_WORD.matcher(word).matches())
                    .toList();
            forms.add(String.join(" ", owner));
            if (owner.size() < all.size()) {
                forms.add(String.join(" ", owner).replaceFirst("s$", ""));
                if (owner.size() > 1) {
                    // These are the words of a person's name.
                    return forms;
                }
            }
        }
        forms.parts.clear();
        return forms;
    }

    private void add(@Nullable String given) {
        String text = lower(Objects.requireNonNullElse(given, ""));
        int at = text.lastIndexOf('@');
        if (at > 0) {
            String domain = text.substring(at);
            text = text.substring(0, at).replaceFirst("(?s)(?<=.)\\+.*", "");
            addresses.add(text + domain);
        }
        add(words(text));
        add(words(text.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue")));
    }

    private void add(List<String> words) {
        if (words.isEmpty()) {
            return;
        }
        wholes.add(String.join("", words));
        if (words.size() > 1) {
            String first = words.getFirst();
            String last = words.getLast();
            wholes.addAll(List.of(first + last, last + first));
            Stream.of(first, last, first.charAt(0) + last, first + last.charAt(0))
                    .filter(part -> part.length() > 1)
                    .forEach(parts::add);
        }
    }

    private static String lower(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).toLowerCase(Locale.ROOT);
    }

    private static List<String> words(String text) {
        String plain = MARKS.matcher(Normalizer.normalize(text.replace("ß", "ss"), Normalizer.Form.NFKD))
                .replaceAll("");
        return BETWEEN_WORDS
                .splitAsStream(plain)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    List<Key> offers() {
        List<Key> keys = addressKeys();
        wholes.forEach(text -> keys.add(new Key(account, !addresses.isEmpty(), Form.WHOLE, text)));
        parts.forEach(text -> keys.add(new Key(account, !addresses.isEmpty(), Form.PART, text)));
        return keys;
    }

    /** Addresses come first. Between two who have one, a part says too little: {@code erin@} and {@code erin.smith@} are colleagues. */
    List<Key> seeks() {
        List<Key> keys = addressKeys();
        for (boolean otherAccount : account ? List.of(false) : BOTH) {
            for (boolean otherAddressed : BOTH) {
                wholes.forEach(text -> keys.add(new Key(otherAccount, otherAddressed, Form.WHOLE, text)));
                if (addresses.isEmpty() || !otherAddressed) {
                    wholes.forEach(text -> keys.add(new Key(otherAccount, otherAddressed, Form.PART, text)));
                    parts.forEach(text -> keys.add(new Key(otherAccount, otherAddressed, Form.WHOLE, text)));
                }
            }
        }
        return keys;
    }

    private List<Key> addressKeys() {
        List<Key> keys = new ArrayList<>();
        addresses.forEach(address -> keys.add(new Key(true, true, Form.ADDRESS, address)));
        return keys;
    }
}
