/** Documents that describe the APIs for tools. */
@NullMarked
package io.zitipekko.api.specification;

import org.jspecify.annotations.NullMarked;
