package io.zitipekko.actors.model.type.holdings;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.view.EntityTables;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NameFormsTest {
    private static Person invited(String name) {
        return Samples.person("invited")
                .with()
                .name(name)
                .providerId(null)
                .subject(null)
                .email(null)
                .displayName(null)
                .userName(null)
                .build();
    }

    private static Person account(String address, String fullName) {
        return invited(address)
                .with()
                .providerId("company")
                .subject("subject")
                .email(address)
                .displayName(fullName)
                .build();
    }

    private static boolean alike(NameForms one, NameForms other) {
        boolean found = !Collections.disjoint(one.seeks(), other.offers());
        assertThat(!Collections.disjoint(other.seeks(), one.offers()))
                .as("the other direction")
                .isEqualTo(found);
        return found;
    }

    private static boolean alike(Person one, Person other) {
        return alike(NameForms.of(EntityTables.EMPTY, one), NameForms.of(EntityTables.EMPTY, other));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            erin                    | erin@example.com       |             | true
            Erin                    | erin.smith@example.com |             | true
            erin.smith              | erin@example.com       |             | true
            Erin Smith              | erin_smith@example.com |             | true
            Erin Smith              | esmith@example.com     |             | true
            esmith                  | erin.smith@example.com |             | true
            erin                    | u1234@example.com      | Erin Smith  | true
            Erin M. Smith           | u1234@example.com      | Smith, Erin | true
            Erin@Example.com        | erin+vpn@example.com   |             | true
            erin.smith@mail.example | es@example.com         | Erin Smith  | true
            Jörg Müller             | mueller@example.com    |             | true
            renee                   | u1234@example.com      | Renée       | true
            erin.jones              | erin.smith@example.com | Erin Smith  | false
            erin@example.com        | erin.smith@example.com | Erin Smith  | false
            eri                     | erin@example.com       |             | false
            user1                   | user2@example.com      |             | false
            """)
    void anInvitedPersonIsLikeAnAccount(String name, String address, String fullName, boolean expected) {
        assertThat(alike(invited(name), account(address, fullName))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            erin                   | true
            erin-laptop            | true
            laptop-erin            | true
            Erin's MacBook Pro     | true
            erin-smith-pc2         | true
            erin.smith@example.com | true
            erin-db                | false
            erin-jones-laptop      | false
            laptop                 | false
            """)
    void anIdentityIsNamedAfterAnAccount(String name, boolean expected) {
        assertThat(alike(
                        NameForms.of(Samples.identity("machine").withName(name)),
                        NameForms.of(EntityTables.EMPTY, account("erin.smith@example.com", null))))
                .isEqualTo(expected);
    }

    @Test
    void whatScimTellsCounts() {
        Person pushed = account("u1234@example.com", null);

        assertThat(List.of(
                        pushed.withUserName("erin@example.com"),
                        pushed.withProfile(Map.of("name", Map.of("givenName", "Erin", "familyName", "Smith"))),
                        pushed.withProfile(Map.of("emails", List.of(Map.of("value", "erin@example.com"))))))
                .allMatch(person -> alike(invited("erin"), person));
    }

    @Test
    void onlyAnAddressLinksTwoAccounts() {
        Person erin = account("erin@example.com", "Erin Smith");

        assertThat(alike(erin, account("erin@partner.example", "Erin Smith"))).isFalse();
        assertThat(alike(erin, account("erin@example.com", null).withName("erin@example.com-2")))
                .isTrue();
    }
}
