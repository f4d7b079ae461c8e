package io.zitipekko.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The subcommands of a command. Use it instead of {@code @Command(subcommands = …)}, which picocli reads at every start and to any depth:
 * {@link CommandTree} reads only those that the user names.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Subcommands {
    Class<?>[] value() default {};

    /** Commands that have another name here than in their own {@code @Command}. */
    Renamed[] renamed() default {};

    /** Commands whose subcommands this one has, too, unless it has its own of that name. */
    Class<?>[] alsoOf() default {};

    /** A command under another name. */
    @interface Renamed {
        String name();

        Class<?> command();
    }
}
