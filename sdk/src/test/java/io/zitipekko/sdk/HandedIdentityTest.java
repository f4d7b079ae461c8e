package io.zitipekko.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.sdk.session.RenewedCertificates.Renewed;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HandedIdentityTest {
    @Test
    void anApplicationThatStoresItsIdentityGetsNewControllersWithTheNextCertificate() {
        URI first = URI.create("https://ctrl1.example.net:1280/edge/client/v1");
        URI second = URI.create("https://ctrl2.example.net:1280/edge/client/v1");
        List<ZitiIdentityFile> received = new ArrayList<>();
        HandedIdentity handed = new HandedIdentity(
                new ZitiIdentityFile(List.of(first), List.of(), "pem:old", "pem:key", null), received::add);

        handed.useControllers(List.of(first, second));
        assertThat(received).isEmpty();
        handed.keep(new Renewed("new", Optional.empty(), ""));
        handed.adopt();

        assertThat(received)
                .containsExactly(new ZitiIdentityFile(List.of(first, second), List.of(), "pem:new", "pem:key", null));
    }
}
