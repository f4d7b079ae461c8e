package io.zitipekko.tunneler.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebAppStepsTest {
    private static final String URL = "https://wiki.example.com";

    @ParameterizedTest
    @ValueSource(
            strings = {
                URL,
                "wiki.example.com",
                "http://wiki.example.com/a",
                "HTTPS://WIKI.example.com:443?x=1",
                "wiki.example.com#top"
            })
    void aUrlIsFoundAsPeopleTypeIt(String typed) {
        assertThat(WebAppSteps.isSameSite(URL, typed)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"wiki", "wiki.example.com:8443", "wiki.example.com.evil.test", "evil.test/wiki.example.com"})
    void anotherSiteIsNotTakenForIt(String typed) {
        assertThat(WebAppSteps.isSameSite(URL, typed)).isFalse();
    }
}
