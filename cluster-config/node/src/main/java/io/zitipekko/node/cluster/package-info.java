/** A controller as one of several: how it begins, is added, and answers the commands about members. */
@NullMarked
package io.zitipekko.node.cluster;

import org.jspecify.annotations.NullMarked;
