package io.zitipekko.api.oidc;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Locale;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.util.encoders.Base32;

/** Stands for a user's authenticator app (RFC 6238). */
record TotpApp(String secret) {
    String code(Instant now) {
        HMac mac = new HMac(new SHA1Digest());
        mac.init(new KeyParameter(Base32.decode(secret)));
        mac.update(ByteBuffer.allocate(8).putLong(now.getEpochSecond() / 30).array(), 0, 8);
        byte[] hash = new byte[mac.getMacSize()];
        mac.doFinal(hash, 0);
        int number = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.format(Locale.ROOT, "%06d", number % 1_000_000);
    }
}
