package io.zitipekko.command.systemd;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks an argument that names a file of the caller. A {@link Handover} copies it to or from the service's user. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface HandedOver {
    /** Whether the command creates the file. Otherwise it only reads it. */
    boolean created() default false;
}
