package io.zitipekko.transport.secret;

import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * End-to-end encryption of one connection (protocol/02 section 15). On the encrypted side, the first element of each
 * direction is the stream header of {@value SecretStream#HEADER_BYTES} bytes. It is sent at once, without waiting for
 * data or for the peer. Each later element is one message.
 *
 * <pre>
 *              +--------------------------+
 *   plainIn ~&gt; | header, then encrypt()   | ~&gt; cipherOut
 *              |                          |
 *  plainOut &lt;~ | decrypt() after header   | &lt;~ cipherIn
 *              +--------------------------+
 * </pre>
 *
 * <p><b>Emits when</b> the header is due, or an element has been encrypted or decrypted. Empty elements are dropped
 *
 * <p><b>Back-pressures when</b> the downstream of the same direction does
 *
 * <p><b>Completes when</b> the upstream of that direction completes, after the header is sent. Cancelling one direction
 * leaves the other open
 *
 * <p><b>Fails when</b> an upstream fails, or a received message is altered or is out of order, or a
 * verified connection ends without its last message: {@link SecretStreamException}
 *
 * <p>The keys serve one materialization. They are wiped when the peer's header has arrived. The state of the two
 * streams is wiped when the stage stops.
 */
public final class SecretStreamFlow extends GraphStage<BidiShape<ByteString, ByteString, ByteString, ByteString>> {
    private final Inlet<ByteString> plainIn = Inlet.create("plainIn");
    private final Outlet<ByteString> cipherOut = Outlet.create("cipherOut");
    private final Inlet<ByteString> cipherIn = Inlet.create("cipherIn");
    private final Outlet<ByteString> plainOut = Outlet.create("plainOut");
    private final BidiShape<ByteString, ByteString, ByteString, ByteString> shape =
            BidiShape.of(plainIn, cipherOut, cipherIn, plainOut);
    private final SessionKeys keys;

    private SecretStreamFlow(SessionKeys keys) {
        this.keys = keys;
    }

    /** A stage for one connection with these keys. Materialize it once. */
    public static BidiFlow<ByteString, ByteString, ByteString, ByteString, NotUsed> of(SessionKeys keys) {
        return BidiFlow.fromGraph(new SecretStreamFlow(keys));
    }

    @Override
    public BidiShape<ByteString, ByteString, ByteString, ByteString> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inheritedAttributes) {
        return new Logic();
    }

    private final class Logic extends GraphStageLogic {
        private final SecretStream.Encryptor encryptor;
        // The header until it is sent, then null.
        private @Nullable ByteString header;
        // Null until the peer's header has arrived.
        private SecretStream.@Nullable Decryptor decryptor;
        // How the plain input has failed, until the last message is sent.
        private @Nullable Throwable inputFailure;

        Logic() {
            super(shape);
            this.encryptor = new SecretStream.Encryptor(keys);
            this.header = encryptor.header();
            setHandler(plainIn, new AbstractInHandler() {
                @Override
                public void onPush() {
                    ByteString plain = grab(plainIn);
                    if (plain.isEmpty()) {
                        pull(plainIn);
                    } else {
                        push(cipherOut, encryptor.encrypt(plain));
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    considerEnd();
                }

                @Override
                public void onUpstreamFailure(Throwable failure) {
                    // Programs may reset a connection as soon as they have sent everything. That counts as its end.
                    if (keys.marksEnd() && !isClosed(cipherOut)) {
                        inputFailure = failure;
                        considerEnd();
                    } else {
                        failStage(failure);
                    }
                }
            });
            setHandler(cipherOut, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    if (header != null) {
                        push(cipherOut, header);
                        header = null;
                    } else if (!isClosed(plainIn)) {
                        pull(plainIn);
                    }
                    if (isClosed(plainIn)) {
                        considerEnd();
                    }
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(plainIn, cause);
                }
            });
            setHandler(cipherIn, new AbstractInHandler() {
                @Override
                public void onPush() {
                    try {
                        onCipher(grab(cipherIn));
                    } catch (SecretStreamException notGenuine) {
                        // Fail the stage instead of throwing. A forged message is no error of this program, and an
                        // exception would fill the log.
                        failStage(notGenuine);
                    }
                }

                @Override
                public void onUpstreamFinish() {
                    if (keys.marksEnd() && (decryptor == null || !decryptor.hasEnded())) {
                        failStage(SecretStreamException.truncated());
                    } else {
                        complete(plainOut);
                    }
                }
            });
            setHandler(plainOut, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    pull(cipherIn);
                }

                @Override
                public void onDownstreamFinish(Throwable cause) {
                    cancel(cipherIn, cause);
                }
            });
        }

        private void considerEnd() {
            if (header != null || (keys.marksEnd() && !isAvailable(cipherOut))) {
                return;
            }
            if (keys.marksEnd()) {
                push(cipherOut, encryptor.end());
            }
            if (inputFailure == null) {
                complete(cipherOut);
            } else {
                failStage(inputFailure);
            }
        }

        private void onCipher(ByteString message) {
            if (message.isEmpty()) {
                pull(cipherIn);
            } else if (decryptor == null) {
                decryptor = new SecretStream.Decryptor(keys, message);
                encryptor.follow(decryptor);
                keys.close();
                pull(cipherIn);
            } else {
                ByteString plain = decryptor.decrypt(message);
                if (plain.isEmpty()) {
                    pull(cipherIn);
                } else {
                    push(plainOut, plain);
                }
            }
        }

        @Override
        public void postStop() {
            keys.close();
            encryptor.close();
            if (decryptor != null) {
                decryptor.close();
            }
        }
    }
}
