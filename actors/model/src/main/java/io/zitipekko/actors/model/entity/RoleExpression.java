package io.zitipekko.actors.model.entity;

/** An entry in a policy's list of roles (protocol/06 section 5.1). */
public sealed interface RoleExpression {
    /** All entities of the type. */
    record All() implements RoleExpression {}

    /** The entities with this role attribute. The policy's semantic says how to combine several attributes. */
    record Attribute(String name) implements RoleExpression {}

    /** The entity with this id, for any semantic. */
    record Id(String id) implements RoleExpression {}

    /** The text of {@link All}. */
    String ALL = "#all";

    /** @throws IllegalArgumentException if {@code text} is none of {@code #all}, {@code #attribute}, {@code @id} */
    static RoleExpression parse(String text) {
        if (text.equals(ALL)) {
            return new All();
        }
        if (text.length() > 1 && text.startsWith("#")) {
            return new Attribute(text.substring(1));
        }
        if (text.length() > 1 && text.startsWith("@")) {
            return new Id(text.substring(1));
        }
        throw new IllegalArgumentException("role '" + text + "': expected #all, #<attribute> or @<id>");
    }
}
