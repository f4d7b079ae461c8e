package io.zitipekko.sdk;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SessionKeys;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/** A router that puts its own public key in place of both ends' keys, and then decrypts and encrypts each payload. */
final class KeySwap implements FakeRouter.Tampering {
    private final KeyExchange own = KeyExchange.generate();
    private final StringBuilder read = new StringBuilder();
    private final Map<Boolean, SessionKeys> keys = new HashMap<>();
    private final Map<Boolean, SecretStream.Decryptor> decryptors = new HashMap<>();
    private final Map<Boolean, SecretStream.Encryptor> encryptors = new HashMap<>();

    /** @param hostKey from the host's Bind */
    KeySwap(byte[] hostKey) {
        keys.put(false, own.asDialer(hostKey));
    }

    synchronized String read() {
        return read.toString();
    }

    @Override
    public synchronized Headers dial(Headers toHost) {
        keys.put(true, own.asHost(toHost.bytes(EdgeHeader.PUBLIC_KEY).orElseThrow()));
        return toHost.toBuilder()
                .bytes(EdgeHeader.PUBLIC_KEY, own.publicKey())
                .string(EdgeHeader.CONNECTION_MARKER, "classic")
                .build();
    }

    @Override
    public byte[] hostKey(byte[] toDialer) {
        return own.publicKey();
    }

    @Override
    public synchronized ByteString payload(boolean fromDialer, ByteString body) {
        if (!decryptors.containsKey(fromDialer)) {
            decryptors.put(fromDialer, new SecretStream.Decryptor(keys.get(fromDialer), body));
            encryptors.put(fromDialer, new SecretStream.Encryptor(keys.get(!fromDialer)));
            return encryptors.get(fromDialer).header();
        }
        ByteString plain = decryptors.get(fromDialer).decrypt(body);
        read.append(plain.utf8String());
        return encryptors.get(fromDialer).encrypt(plain);
    }
}
