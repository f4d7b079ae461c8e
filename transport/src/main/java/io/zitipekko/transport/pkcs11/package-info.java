/** Private keys that stay in a PKCS #11 token, such as an HSM, a TPM or a smart card. */
@NullMarked
package io.zitipekko.transport.pkcs11;

import org.jspecify.annotations.NullMarked;
