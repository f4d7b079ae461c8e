package io.zitipekko.command.credentials;

import io.zitipekko.api.client.factor.QrCode;
import io.zitipekko.sdk.login.OneTimeCodeRequest.NewAuthenticator;

/** A text for the terminal that helps to set up an authenticator app: QR code, address and recovery codes. */
record AuthenticatorSetup(NewAuthenticator authenticator) {
    String text() {
        return "This login requires MFA. Scan the QR code with an authenticator app, or enter the secret"
                + " shown below it:\n"
                + picture() + authenticator.provisioningUrl()
                + "\nSave these recovery codes. Each works once, in place of a TOTP code:\n  "
                + String.join(" ", authenticator.recoveryCodes());
    }

    private String picture() {
        try {
            return QrCode.forTerminal(authenticator.provisioningUrl());
        } catch (IllegalArgumentException tooLong) {
            // The text still has the address itself.
            return "";
        }
    }
}
