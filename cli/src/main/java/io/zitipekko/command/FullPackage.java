package io.zitipekko.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class that needs a controller's or router's code. The client package has the class and its nested classes, but not what they use.
 * A marked command refuses to run there. Before you use any other marked class, ask {@link ClientPackage#isRunning}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface FullPackage {}
