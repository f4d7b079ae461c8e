package io.zitipekko.api.download;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The lines that install the client. Each takes the place of the word {@code ziti-pekko} in a command. They hold nothing
 * that an upgrade or a renewed certificate changes, so people can keep them.
 *
 * @param address host:port of this controller alone, because another member of its cluster may have other files
 * @param keys those of its certificates for that address
 */
public record InstallLines(String address, List<PublicKey> keys, Optional<String> publicUrl) {
    /** For Linux and macOS. Unlike a pipe, it leaves standard input to the command, and fails if the download does. */
    String sh() {
        String source = source("install.sh");
        boolean pinned = publicUrl.isEmpty();
        return "sh -c \"$(if command -v curl >/dev/null; then curl -fsS" + (pinned ? "k " : " ") + source
                + "; else wget -nv -O- " + (pinned ? "--no-check-certificate " : "") + source
                + "; fi || echo false)\" ziti-pekko";
    }

    /** For Windows' Command Prompt. */
    String cmd() {
        String file = "\"%TEMP%\\install-ziti-pekko.cmd\"";
        return "curl -fsS" + (publicUrl.isEmpty() ? "k " : " ") + source("install.cmd") + " -o " + file + " && " + file;
    }

    /** For PowerShell. In version 5, {@code curl} is an alias of another command, and {@code &&} does not exist. */
    String powerShell() {
        String file = "\"$env:TEMP\\install-ziti-pekko.cmd\"";
        return "curl.exe -fsS" + (publicUrl.isEmpty() ? "k " : " ") + source("install.cmd") + " -o " + file
                + "; if (!$?) { throw 'the download has failed' }; & " + file;
    }

    /** Paths outside all APIs belong to the client API. */
    private String source(String script) {
        return publicUrl
                .map(url -> quoted(url + "/" + script))
                .orElseGet(() -> "--pinnedpubkey " + quoted(pin()) + " " + quoted("https://" + address + "/" + script));
    }

    private static String quoted(String word) {
        return word.matches("[\\w:/.+=-]+") ? word : "\"" + word + "\"";
    }

    /** curl and wget check it also when they check no CA. */
    String pin() {
        return keys.stream()
                .map(key -> "sha256//" + Base64.getEncoder().encodeToString(sha256().digest(key.getEncoded())))
                .distinct()
                .collect(Collectors.joining(";"));
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
