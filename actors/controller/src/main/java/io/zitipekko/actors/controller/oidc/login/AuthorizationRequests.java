package io.zitipekko.actors.controller.oidc.login;

import io.zitipekko.actors.controller.oidc.OidcException;
import io.zitipekko.actors.controller.session.token.TokenLogins;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Starts log-ins and finds them again. Everybody may start a log-in, so strangers could fill a table. So the id of a
 * request contains the request itself, signed with a key of this process. Only requests with long texts are kept in a
 * table, which has a bound. Thread-safe.
 */
public final class AuthorizationRequests {
    /**
     * How long a log-in in a browser may take. The same holds for each request that is too long for an id, because it
     * takes memory before anybody has given a factor.
     */
    public static final Duration LIFETIME_IN_BROWSER = Duration.ofMinutes(10);

    /**
     * Length of the longest id in characters. OpenZiti's C SDK before 1.15 cuts each path of a log-in after 255
     * characters, and the longest one is {@code /oidc/login/username?authRequestID=ID}.
     */
    static final int MAX_ID_LENGTH = 219;

    private static final String ALGORITHM = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 16;
    private static final int KEY_BYTES = 16;
    private static final int MAX_LENGTH_IN_ID = MAX_ID_LENGTH * 3 / 4 - SIGNATURE_BYTES;
    private static final int MAX_LENGTH = 4096;

    static final int MAX_LONG_REQUESTS = 2_000;

    /** A request that is too long for an id. Its owner is the client's address. */
    private record LongRequest(String address, Instant end, byte[] bytes) {}

    private final InstantSource clock;
    private final ExpiringTable<LongRequest> longRequests;
    private final SecureRandom random = new SecureRandom();
    private final SecretKeySpec secret;

    public AuthorizationRequests(InstantSource clock) {
        this.clock = clock;
        this.longRequests = new ExpiringTable<>(
                MAX_LONG_REQUESTS, MAX_LONG_REQUESTS, LongRequest::address, LongRequest::end, clock);
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        this.secret = new SecretKeySpec(bytes, ALGORITHM);
    }

    /** Creates a request that starts at this moment. All texts come from the client. */
    public AuthorizationRequest begin(
            String clientId,
            String redirectUri,
            String state,
            String nonce,
            String codeChallenge,
            List<String> scopes,
            List<String> configTypes) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return new AuthorizationRequest(
                encode(key),
                Instant.ofEpochSecond(clock.instant().getEpochSecond()),
                clientId,
                redirectUri,
                state,
                nonce,
                codeChallenge,
                scopes,
                configTypes);
    }

    /**
     * The id by which {@link #find} finds the request. It contains only letters, digits, {@code -} and {@code _}, and has
     * at most {@value #MAX_ID_LENGTH} characters.
     *
     * @param address address of the client
     * @throws OidcException if the client's texts together are too long
     */
    public String idOf(AuthorizationRequest request, String address) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.write(Base64.getUrlDecoder().decode(request.key()));
            out.writeInt((int) request.startedAt().getEpochSecond());
            for (String text : List.of(
                    request.clientId(),
                    request.redirectUri(),
                    request.state(),
                    request.nonce(),
                    request.codeChallenge())) {
                write(out, text);
            }
            write(out, request.scopes());
            write(out, request.configTypes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] whole = bytes.toByteArray();
        if (whole.length > MAX_LENGTH) {
            throw tooLong();
        }
        if (whole.length <= MAX_LENGTH_IN_ID) {
            return signed(whole);
        }
        longRequests.put(request.key(), new LongRequest(address, clock.instant().plus(LIFETIME_IN_BROWSER), whole));
        return signed(Arrays.copyOf(whole, KEY_BYTES));
    }

    /** A secret for the browser in which this request began. Nobody can compute it from the request's id. */
    public String browserProof(AuthorizationRequest request) {
        byte[] text = ("browser " + request.key()).getBytes(StandardCharsets.US_ASCII);
        return encode(signature(text, text.length));
    }

    /** The request with this id; empty if the request has expired or this process did not create the id. */
    public Optional<AuthorizationRequest> find(String id) {
        if (id.isEmpty() || id.length() > MAX_ID_LENGTH) {
            return Optional.empty();
        }
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(id);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        int length = bytes.length - SIGNATURE_BYTES;
        if (length < KEY_BYTES
                || !MessageDigest.isEqual(signature(bytes, length), Arrays.copyOfRange(bytes, length, bytes.length))) {
            return Optional.empty();
        }
        byte[] signed = Arrays.copyOf(bytes, length);
        Optional<byte[]> whole =
                length == KEY_BYTES ? longRequests.get(encode(signed)).map(LongRequest::bytes) : Optional.of(signed);
        return whole.map(AuthorizationRequests::read)
                .filter(request -> clock.instant().isBefore(request.startedAt().plus(TokenLogins.MAX_DURATION)));
    }

    private static AuthorizationRequest read(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            return new AuthorizationRequest(
                    encode(in.readNBytes(KEY_BYTES)),
                    Instant.ofEpochSecond(Integer.toUnsignedLong(in.readInt())),
                    ShortTexts.read(in),
                    ShortTexts.read(in),
                    ShortTexts.read(in),
                    ShortTexts.read(in),
                    ShortTexts.read(in),
                    texts(in),
                    texts(in));
        } catch (IOException e) {
            throw new UncheckedIOException("this process cannot read a request that it wrote", e);
        }
    }

    private String signed(byte[] bytes) {
        byte[] id = Arrays.copyOf(bytes, bytes.length + SIGNATURE_BYTES);
        System.arraycopy(signature(bytes, bytes.length), 0, id, bytes.length, SIGNATURE_BYTES);
        return encode(id);
    }

    private byte[] signature(byte[] bytes, int length) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(secret);
            mac.update(bytes, 0, length);
            return Arrays.copyOf(mac.doFinal(), SIGNATURE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    private static void write(DataOutputStream out, List<String> texts) throws IOException {
        out.writeShort(texts.size());
        for (String text : texts) {
            write(out, text);
        }
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        if (text.length() > MAX_LENGTH || out.size() > MAX_LENGTH) {
            throw tooLong();
        }
        ShortTexts.write(out, text);
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        int count = in.readUnsignedShort();
        List<String> texts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            texts.add(ShortTexts.read(in));
        }
        return texts;
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static OidcException tooLong() {
        return new OidcException(
                OidcException.Code.INVALID_REQUEST,
                "the request parameters are too long (expected: at most " + MAX_LENGTH + " bytes in total)");
    }
}
