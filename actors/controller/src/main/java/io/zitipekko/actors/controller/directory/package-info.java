/** The controllers of the network in the model: each one's own entry, and the keys and addresses of all. */
@NullMarked
package io.zitipekko.actors.controller.directory;

import org.jspecify.annotations.NullMarked;
