package io.zitipekko.command.credentials;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import io.zitipekko.sdk.login.OneTimeCodeRequest.NewAuthenticator;

/** A text for the terminal that helps to set up an authenticator app: QR code, address and recovery codes. */
record AuthenticatorSetup(NewAuthenticator authenticator) {
    private static final int QUIET = 2;

    String text() {
        return "This login requires MFA. Scan the QR code with an authenticator app, or enter the secret"
                + " shown below it:\n"
                + picture() + authenticator.provisioningUrl()
                + "\nSave these recovery codes. Each works once, in place of a TOTP code:\n  "
                + String.join(" ", authenticator.recoveryCodes());
    }

    /** The QR code. Each line of text has two rows of it. It is dark on light in every terminal, because scanners need that. */
    private String picture() {
        ByteMatrix code;
        try {
            code = Encoder.encode(authenticator.provisioningUrl(), ErrorCorrectionLevel.L)
                    .getMatrix();
        } catch (WriterException e) {
            // The address is too long for a QR code. The text still has the address itself.
            return "";
        }
        StringBuilder lines = new StringBuilder();
        for (int y = -QUIET; y < code.getHeight() + QUIET; y += 2) {
            lines.append("\u001B[30;107m");
            for (int x = -QUIET; x < code.getWidth() + QUIET; x++) {
                boolean upper = isDark(code, x, y);
                boolean lower = isDark(code, x, y + 1);
                lines.append(upper ? lower ? '\u2588' : '\u2580' : lower ? '\u2584' : ' ');
            }
            lines.append("\u001B[0m\n");
        }
        return lines.toString();
    }

    private static boolean isDark(ByteMatrix code, int x, int y) {
        return x >= 0 && y >= 0 && x < code.getWidth() && y < code.getHeight() && code.get(x, y) == 1;
    }
}
