package io.zitipekko.actors.controller.raft.artery;

import static io.zitipekko.actors.fleet.MemberIdentities.ROOT;
import static io.zitipekko.actors.fleet.MemberIdentities.TRUST_DOMAIN;
import static io.zitipekko.actors.fleet.MemberIdentities.drive;
import static io.zitipekko.actors.fleet.MemberIdentities.identity;
import static io.zitipekko.actors.fleet.MemberIdentities.root;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.cluster.RemovedMembersTest;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.pki.AlternativeNames;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

final class ArteryTlsTest {
    private static final RemovedMembers FORMER = new RemovedMembers();
    private static final SilentControllers SILENT = new SilentControllers();

    private static SpiffeId controller(String id) {
        return SpiffeId.controller(TRUST_DOMAIN, id);
    }

    private static void handshake(Identity client, Identity server) throws SSLException {
        SSLEngine dialing =
                ArteryTls.of(() -> client, TRUST_DOMAIN, FORMER, SILENT).createClientSSLEngine("127.0.0.1", 1);
        SSLEngine accepting =
                ArteryTls.of(() -> server, TRUST_DOMAIN, FORMER, SILENT).createServerSSLEngine("127.0.0.1", 1);
        drive(dialing, accepting);
    }

    @Test
    void joinsTwoControllers() throws SSLException {
        handshake(identity(controller("n1")), identity(controller("n2")));
    }

    @Test
    void refusesARouterOfTheSameNetworkOnBothSides() {
        Identity router = identity(new SpiffeId(TRUST_DOMAIN, "/router/r1"));

        assertThatThrownBy(() -> handshake(router, identity(controller("n1"))))
                .isInstanceOf(SSLException.class)
                .hasMessageContaining("/router/r1");
        assertThatThrownBy(() -> handshake(identity(controller("n1")), router)).isInstanceOf(SSLException.class);
    }

    @Test
    void refusesALeafWithoutAName() {
        Identity nameless = identity(ROOT, ROOT, AlternativeNames.NONE);

        assertThatThrownBy(() -> handshake(nameless, identity(controller("n1"))))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void refusesAControllerOfAnotherTrustDomainOrAuthority() {
        Identity elsewhere = identity(SpiffeId.controller("other.test", "n1"));
        Identity selfMade = identity(root(), ROOT, AlternativeNames.of(controller("n1")));

        assertThatThrownBy(() -> handshake(elsewhere, identity(controller("n1"))))
                .isInstanceOf(SSLException.class);
        assertThatThrownBy(() -> handshake(selfMade, identity(controller("n1"))))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void refusesAnOldSessionOfAPeerWhoseAuthorityHasLostItsTrust() throws SSLException {
        AtomicReference<Identity> own = new AtomicReference<>(identity(controller("n1")));
        ArteryTls tls = ArteryTls.of(own::get, TRUST_DOMAIN, FORMER, SILENT);
        SSLEngine accepting = tls.createServerSSLEngine("127.0.0.1", 1);
        drive(
                ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT)
                        .createClientSSLEngine("127.0.0.1", 1),
                accepting);
        assertThat(tls.verifyServerSession("127.0.0.1", accepting.getSession()).isEmpty())
                .isTrue();

        own.set(identity(ROOT, root(), AlternativeNames.of(controller("n1"))));

        assertThat(tls.verifyServerSession("127.0.0.1", accepting.getSession()).isEmpty())
                .isFalse();
        assertThat(tls.verifyClientSession("127.0.0.1", accepting.getSession()).isEmpty())
                .isFalse();
    }

    @Test
    void refusesARemovedControllerOnBothSides() {
        RemovedMembers former = RemovedMembersTest.listing("n2");
        ArteryTls member = ArteryTls.of(() -> identity(controller("n1")), TRUST_DOMAIN, former, SILENT);
        ArteryTls removed = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT);

        assertThatThrownBy(() -> drive(
                        removed.createClientSSLEngine("127.0.0.1", 1), member.createServerSSLEngine("127.0.0.1", 1)))
                .hasMessageContaining("'n2' was removed");
        assertThatThrownBy(() -> drive(
                        member.createClientSSLEngine("127.0.0.1", 1), removed.createServerSSLEngine("127.0.0.1", 1)))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void endsTheOpenConnectionsOfAControllerThatIsRemoved() throws SSLException {
        RemovedMembers former = new RemovedMembers();
        SSLEngine accepting = ArteryTls.of(() -> identity(controller("n1")), TRUST_DOMAIN, former, SILENT)
                .createServerSSLEngine("127.0.0.1", 1);
        SSLEngine dialing = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT)
                .createClientSSLEngine("127.0.0.1", 1);
        drive(dialing, accepting);
        send(dialing, accepting);

        RemovedMembersTest.list(former, "n2");

        assertThatThrownBy(() -> send(dialing, accepting)).hasMessageContaining("'n2' was removed");
        assertThatThrownBy(() -> send(accepting, dialing)).hasMessageContaining("'n2' was removed");
    }

    @Test
    void givesUpAConnectionToASilentControllerForANewOne() throws SSLException {
        SilentControllers silent = new SilentControllers();
        ArteryTls tls = ArteryTls.of(() -> identity(controller("n1")), TRUST_DOMAIN, FORMER, silent);
        ArteryTls other = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT);
        SSLEngine dialing = tls.createClientSSLEngine("127.0.0.1", 1);
        SSLEngine accepting = other.createServerSSLEngine("127.0.0.1", 1);
        drive(dialing, accepting);
        silent.silent("n3");
        send(dialing, accepting);

        silent.silent("n2");

        assertThatThrownBy(() -> send(dialing, accepting)).hasMessageContaining("'n2' is unresponsive");
        SSLEngine again = tls.createClientSSLEngine("127.0.0.1", 1);
        SSLEngine acceptingAgain = other.createServerSSLEngine("127.0.0.1", 1);
        drive(again, acceptingAgain);
        send(again, acceptingAgain);
    }

    @Test
    void learnsTheVersionAndGroupOfItsConnectionToAnotherController() throws SSLException {
        SilentControllers silent = new SilentControllers();
        SSLEngine dialing = ArteryTls.of(() -> identity(controller("n1")), TRUST_DOMAIN, FORMER, silent)
                .createClientSSLEngine("127.0.0.1", 1);
        SSLEngine accepting = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT)
                .createServerSSLEngine("127.0.0.1", 1);

        drive(dialing, accepting);
        send(dialing, accepting);

        assertThat(silent.tlsWith("n2")).asString().startsWith("TLS 1.3 X25519");
        assertThat(silent.tlsWith("n3")).hasToString("unknown");
    }

    /** On a slow line, beats wait behind large messages. */
    @Test
    void keepsItsConnectionsToAControllerWhileAnyDataComesFromThere() throws SSLException {
        SilentControllers silent = new SilentControllers();
        ArteryTls tls = ArteryTls.of(() -> identity(controller("n1")), TRUST_DOMAIN, FORMER, silent);
        ArteryTls other = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT);
        SSLEngine dialing = tls.createClientSSLEngine("127.0.0.1", 1);
        SSLEngine accepting = other.createServerSSLEngine("127.0.0.1", 1);
        drive(dialing, accepting);
        send(dialing, accepting);
        SSLEngine theirs = other.createClientSSLEngine("127.0.0.1", 1);
        SSLEngine ours = tls.createServerSSLEngine("127.0.0.1", 1);
        drive(theirs, ours);
        send(theirs, ours);

        silent.silent("n2");

        send(dialing, accepting);
    }

    private static void send(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer wire = ByteBuffer.allocate(1 << 16);
        from.wrap(ByteBuffer.wrap(new byte[] {1, 2, 3}), wire);
        wire.flip();
        ByteBuffer read = ByteBuffer.allocate(1 << 16);
        while (wire.hasRemaining()) {
            to.unwrap(wire, read);
        }
        assertThat(read.position()).isEqualTo(3);
    }

    @Test
    void presentsRenewedKeysInTheNextHandshake() throws SSLException {
        AtomicReference<Identity> own = new AtomicReference<>(identity(controller("n1")));
        ArteryTls tls = ArteryTls.of(own::get, TRUST_DOMAIN, FORMER, SILENT);
        Identity renewed = identity(controller("n1"));
        own.set(renewed);
        SSLEngine accepting = ArteryTls.of(() -> identity(controller("n2")), TRUST_DOMAIN, FORMER, SILENT)
                .createServerSSLEngine("127.0.0.1", 1);

        drive(tls.createClientSSLEngine("127.0.0.1", 1), accepting);

        assertThat(accepting.getSession().getPeerCertificates()[0])
                .isEqualTo(renewed.clientChain().get(0));
    }
}
