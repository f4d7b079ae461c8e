/** The tunneler's end of its local protocol, with one class for each topic. */
@NullMarked
package io.zitipekko.tunneler.service;

import org.jspecify.annotations.NullMarked;
