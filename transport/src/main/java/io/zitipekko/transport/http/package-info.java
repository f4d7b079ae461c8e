/** The heads of HTTP/1.1 messages, for the stages that pass the rest of a connection on unchanged. */
@NullMarked
package io.zitipekko.transport.http;

import org.jspecify.annotations.NullMarked;
