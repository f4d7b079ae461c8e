package io.zitipekko.sdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type that is not for applications. The type is public only because other packages of the SDK or commands of
 * the same release use it. Any release may change or remove it. Applications
 * start with {@link io.zitipekko.sdk.socket.ZitiSockets}, {@link ZitiContext} or
 * {@link io.zitipekko.sdk.enroll.Enrollment}, and need no type with this mark.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Internal {}
