package io.zitipekko.transport.ssh;

/**
 * Tells a client whether its list of SSH machines is current, so that it need not poll.
 *
 * @param digest of all SSH machines of the network, and of the policies for requests
 * @param index of the model. For a list, the one from which it was made. For a router's notice, one that has the last
 *     change of the identity, whose attributes decide what it may ask for
 */
public record SshVersion(String digest, long index) {
    public static final int MAX_DIGEST_LENGTH = 64;

    /** Whether a list of this version has all that a router has announced. */
    public boolean includes(SshVersion announced) {
        return digest.equals(announced.digest) && index >= announced.index;
    }
}
