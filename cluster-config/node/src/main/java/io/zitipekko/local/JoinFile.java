package io.zitipekko.local;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What a further server needs to issue its own certificate and join the cluster. It gives full control of the network.
 *
 * @param peer control address of a member
 * @param roots the trusted CA certificates, as PEM
 * @param signer the chain of the signing CA, as PEM
 * @param key the key of the signing CA, as PEM, or its URL in a token that the further server can reach too
 */
public record JoinFile(String trustDomain, String peer, String roots, String signer, String key) {
    private static final int MAX_BYTES = 1 << 20;
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    public static JoinFile of(ControllerSettings member) {
        CertificateAuthority signer = member.trust().signer();
        return new JoinFile(
                member.trustDomain(),
                member.control().advertise().toString(),
                Pem.write(member.identity().get().anchors().certificates()),
                Pem.write(signer.chain()),
                KeyText.write(signer.key()));
    }

    public static JoinFile read(Path file) {
        try {
            return JSON.readValue(SavedText.read(file, MAX_BYTES), JoinFile.class);
        } catch (JsonProcessingException quotesTheKey) {
            throw new NodeException(file + " is not a complete join file: copy the one that 'server grow' wrote");
        } catch (IOException e) {
            throw new NodeException(file + " cannot be read: " + Explanation.of(e), e);
        }
    }

    public void write(Path file) {
        PkiFolder.write(file, JSON.valueToTree(this).toPrettyString() + "\n", "rw-------");
    }

    /** The root's key stays on the first server. */
    void writeAuthorities(PkiFolder pki) {
        PkiFolder.write(pki.chainFile(NetworkPki.ROOT, NetworkPki.ROOT), roots, "rw-r--r--");
        PkiFolder.write(pki.keyFile(NetworkPki.INTERMEDIATE, NetworkPki.INTERMEDIATE), key, "rw-------");
        PkiFolder.write(pki.chainFile(NetworkPki.INTERMEDIATE, NetworkPki.INTERMEDIATE), signer, "rw-r--r--");
    }

    @Override
    public String toString() {
        return "JoinFile[" + peer + ", key ***]";
    }
}
