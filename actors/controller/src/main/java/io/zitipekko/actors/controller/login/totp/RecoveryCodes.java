package io.zitipekko.actors.controller.login.totp;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates and redeems recovery codes, for users who have lost their authenticator app. The codes are as long as
 * OpenZiti's, because clients refuse longer ones.
 */
final class RecoveryCodes {
    private static final int COUNT = 20;
    private static final int LENGTH = 6;
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private RecoveryCodes() {}

    static List<String> make(SecureRandom random) {
        Set<String> codes = new LinkedHashSet<>();
        while (codes.size() < COUNT) {
            StringBuilder code = new StringBuilder(LENGTH);
            for (int i = 0; i < LENGTH; i++) {
                code.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
            }
            codes.add(code.toString());
        }
        return List.copyOf(codes);
    }

    /**
     * The codes without the given one; empty if the given code is not among them. Always compares all codes, so that
     * the duration reveals nothing.
     */
    static Optional<List<String>> without(List<String> codes, String given) {
        byte[] wanted = given.getBytes(StandardCharsets.UTF_8);
        List<String> rest = new ArrayList<>(codes.size());
        for (String code : codes) {
            if (!MessageDigest.isEqual(code.getBytes(StandardCharsets.UTF_8), wanted)) {
                rest.add(code);
            }
        }
        return rest.size() == codes.size() ? Optional.empty() : Optional.of(rest);
    }

    /** Whether one of the codes is as long as the given text. Other texts are never right. */
    static boolean haveLengthOf(List<String> codes, String given) {
        return codes.stream().anyMatch(code -> code.length() == given.length());
    }
}
