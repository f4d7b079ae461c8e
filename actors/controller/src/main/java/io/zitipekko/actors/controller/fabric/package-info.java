/**
 * The controller's fabric: connected routers, links, circuits, terminators. Each subpackage uses only earlier ones of
 * this list: {@code router}, {@code path}, {@code terminator}, {@code link}, {@code circuit}, {@code apisession},
 * {@code datamodel}, {@code control}, {@code peer}.
 */
@NullMarked
package io.zitipekko.actors.controller.fabric;

import org.jspecify.annotations.NullMarked;
