package io.zitipekko.local;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.SharedSettings;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.PkiFolder;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.identity.KeyText;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a further server needs to issue its own certificate and join the cluster. It gives full control of the network.
 *
 * @param peer control address of a member
 * @param roots the trusted CA certificates, as PEM
 * @param signer the chain of the signing CA, as PEM
 * @param key the key of the signing CA, as PEM, or its URL in a token that the further server can reach too
 * @param otherPeers those of the other members, in case the first is gone by then
 */
public record JoinFile(
        String trustDomain,
        String peer,
        String roots,
        String signer,
        String key,
        List<String> otherPeers,
        SharedSettings settings) {
    private static final int MAX_BYTES = 8 << 20;

    /** The files of earlier releases lack the last two. */
    public JoinFile {
        Stream.of(trustDomain, peer, roots, signer, key).forEach(Objects::requireNonNull);
        otherPeers = otherPeers == null ? List.of() : List.copyOf(otherPeers);
        settings = Objects.requireNonNullElse(settings, SharedSettings.NONE);
    }

    public static JoinFile of(ControllerConfig config, SharedSettings settings) {
        ControllerSettings member = config.settings();
        CertificateAuthority signer = member.trust().signer();
        return new JoinFile(
                member.trustDomain(),
                member.control().advertise().toString(),
                Pem.write(member.identity().get().anchors().certificates()),
                Pem.write(signer.chain()),
                KeyText.write(signer.key()),
                config.cluster().others().stream()
                        .map(TransportAddress::toString)
                        .toList(),
                settings);
    }

    List<TransportAddress> peers() {
        return Stream.concat(Stream.of(peer), otherPeers.stream())
                .distinct()
                .map(TransportAddress::parse)
                .toList();
    }

    /** A server that replaces the file's author would otherwise wait for itself. */
    public void requirePeerBesides(TransportAddress own) {
        if (peers().stream().allMatch(own::equals)) {
            throw new NodeException("the join file names no server but " + own
                    + ", which is this one: run 'server grow' on a running member, and use its new file");
        }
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
