package io.zitipekko.interop.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of a subnet, and the chores of the second month. */
@Tag("full")
@Tag("long")
final class SubnetPagesIT extends AdministratorsBrowser {
    private String destination;

    @Test
    @Order(1)
    void aWiderServiceIsShownAndItsTargetCutOut() throws IOException {
        ZitiContext host = join("gateway");
        ZitiContext client = join("kiosk");
        apply(
                "{'office':{'on':'gateway','to':'10.9.0.0/24','allow':'kiosk'},'nas':{'on':'gateway','to':'10.9.0.5:80'}}");
        host.bind("office", BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.foreach(dial -> dial.flow().join(Flow.create()).run(system)))
                .run(system);
        destination = "10.9.0.7:5432";
        ByteString appData =
                ByteString.fromString("{\"dst_protocol\":\"tcp\",\"dst_ip\":\"10.9.0.7\",\"dst_port\":\"5432\"}");
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(
                        () -> Source.single(appData)
                                .concat(Source.never())
                                .via(client.outgoingConnection("office", DialOptions.DEFAULTS.withAppData(appData)))
                                .runWith(Sink.head(), system)
                                .toCompletableFuture()
                                .join(),
                        echo -> !echo.isEmpty());

        open("service?name=nas", "Reached through another service");
        checks("10.9.0.5:80", "kiosk");
        press("Cut it out of office: 10.9.0.5:80", "ziti-pekko expose office --add --except 10.9.0.5:80");
        checks("Nobody can then reach 10.9.0.5:80 through office");
        press("Apply", "It is cut out");
        open("service?name=office", "Except 10.9.0.5:80", "Busiest destinations", destination + " kiosk");
        checks();
        press(destination, "connected to office at " + destination);
        assertThat(browser.value("[name=destination]")).isEqualTo(destination);
        checks();
    }

    @Test
    @Order(2)
    void theUseOfASubnetBecomesServicesAfterAPreview() {
        open("service?name=office", "Busiest destinations");
        press("Narrow it to what is used", "office-postgres leads to " + destination + ", for kiosk");
        checks("kiosk may no longer reach office", "None would be refused", "ziti-pekko apply proposal.yml");
        press("Apply", "It is narrowed");
        assertThat(api.get("network/exposed?service=office")
                        .at("/options/requesters")
                        .asText())
                .isEqualTo("kiosk");
    }

    @Test
    @Order(3)
    void theHistorysPeriodIsSetAndWhoMayReachWhatIsExported() throws IOException {
        apply("{'lab':{'on':'gateway','to':'10.9.0.0/29','allow':'kiosk'}}");
        open("service?name=nas", "lab");
        open("settings", "It is kept for 30 days");
        checks();
        press("Export as CSV", "Saved 3 rows");
        Path file = folder.path().resolve("access.csv");
        await().untilAsserted(() -> assertThat(file)
                .content()
                .startsWith("WHO,KIND,")
                .containsPattern("kiosk,identity,,nas,,'?10.9.0.5:80,,policy lab.dial,,no,lab,\n"));

        press("Change how long the history is kept", "From 7 to 3650");
        await().until(() -> browser.value("[name=days]").equals("30"));
        browser.fill("[name=days]", "400" + Browser.ENTER);
        checks("400 days, in place of 30 days");
        press("Save", "It is saved");
        assertThat(api.get("history/period").path("seconds").asLong())
                .isEqualTo(Duration.ofDays(400).toSeconds());
    }

    @Test
    @Order(4)
    void aMachineIsRenamedAndRetired() {
        open("machine?name=gateway", "Rename");
        press("Rename", "Rename a machine");
        browser.fill("[name=name]", "kiosk" + Browser.ENTER);
        assertThat(errorAtFocus("already")).startsWith("name: ");
        browser.fill("[name=name]", "gate" + Browser.ENTER);
        checks("gateway → gate", "ziti-pekko update identity gateway --name gate");
        press("Rename", "It is renamed");
        open("machine?name=gate", "Retire");
        press("Retire", "No other machine may host lab, nas, office");
        checks("gate may no longer host", "ziti-pekko delete identity gate");
        press("Retire", "It is deleted");
        assertThat(api.find("identities", "name:gate")).isEmpty();
    }

    private ZitiContext join(String name) throws IOException {
        network.enrollIdentity(name);
        return ZitiContext.connect(system, network.home().identityFile(name), ZitiOptions.DEFAULTS)
                .toCompletableFuture()
                .join();
    }

    private void apply(String exposed) throws IOException {
        api.call("POST", "network/apply", (ObjectNode)
                JSON.readTree(("{'file':{'expose':" + exposed + "}}").replace('\'', '"')));
    }
}
