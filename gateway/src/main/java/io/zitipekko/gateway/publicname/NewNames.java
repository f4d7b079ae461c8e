package io.zitipekko.gateway.publicname;

import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets only some names get their first certificate in a week. Let's Encrypt allows 50 for a registered domain, and the rest of
 * the company needs some too. The count is in a file, so that it outlasts a restart. It includes the orders of the other controllers.
 */
record NewNames(Issuer issuer, Path file, Clock clock) implements Issuer {
    static final int IN_A_WEEK = 40;

    private static final Duration WEEK = Duration.ofDays(7);

    @Override
    public Optional<Issuer.Window> window(X509Certificate certificate) throws IOException, InterruptedException {
        return issuer.window(certificate);
    }

    @Override
    public List<X509Certificate> issue(KeyPair keys, Optional<X509Certificate> replaced)
            throws IOException, InterruptedException {
        if (replaced.isPresent()) {
            return issuer.issue(keys, replaced);
        }
        List<Instant> recent = recent();
        if (recent.size() >= IN_A_WEEK) {
            throw new Issuer.RateLimited(
                    "no order was sent, because " + IN_A_WEEK
                            + " web apps have got a certificate within a week: wait, or use a wildcard certificate",
                    recent.getFirst().plus(WEEK));
        }
        List<X509Certificate> chain = issuer.issue(keys, replaced);
        count(clock.instant());
        return chain;
    }

    @Override
    public void issuedElsewhere(X509Certificate first) throws IOException {
        count(first.getNotBefore().toInstant());
    }

    private void count(Instant issued) throws IOException {
        WholeFile.replace(
                file,
                Stream.concat(recent().stream(), Stream.of(issued))
                        .sorted()
                        .map(at -> at.getEpochSecond() + "\n")
                        .collect(Collectors.joining()));
    }

    private List<Instant> recent() throws IOException {
        return (Files.exists(file) ? SavedText.read(file, 1 << 20) : "")
                .lines()
                .filter(line -> line.matches("\\d{1,12}"))
                .map(line -> Instant.ofEpochSecond(Long.parseLong(line)))
                .filter(at -> at.plus(WEEK).isAfter(clock.instant()))
                .toList();
    }
}
