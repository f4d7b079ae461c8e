/** Files in the format of age (age-encryption.org/v1), with X25519 keys. The library Jagged does the cryptography. */
@NullMarked
package io.zitipekko.node.age;

import org.jspecify.annotations.NullMarked;
