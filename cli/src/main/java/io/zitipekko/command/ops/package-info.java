/** Tools for operators: checks of a running network, and changes to its files. */
@NullMarked
package io.zitipekko.command.ops;

import org.jspecify.annotations.NullMarked;
