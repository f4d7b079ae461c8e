package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.dial.DialedService;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.Steps;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The steps of {@code explain} for a service that the tunneler has: its address, this machine, and a trial dial. Blocks. */
record ServiceSteps(Tunneler tunneler, MachineSteps machine) {
    Steps explain(DialedService service, String address) {
        Steps steps = machine.checkAddress(service, address);
        boolean hasAddress = !steps.hasFailed();
        machine.addMachineChecks(service, steps);
        // A problem of this machine does not stop the trial dial, which starts in the tunneler.
        Steps all = hasAddress ? steps.followedBy(dialAndRecord(service, address)) : steps;
        service.service()
                .webUrl()
                .ifPresent(url -> all.unchecked(
                        "its URL. To check that, run: " + Launcher.typed() + " explain " + Launcher.quoted(url)));
        return all;
    }

    /** Makes the trial dial, and records its outcome for {@code status}, like that of a program's dial. */
    private Steps dialAndRecord(DialedService service, String address) {
        LastDials dials = tunneler.engine().lastDials();
        return trial(service, address).explain(dials.usesTls(service.name()), refusal -> {
            if (refusal.isEmpty()) {
                dials.succeeded(service.name());
            } else if (address.isEmpty()) {
                // A failure at an address that the user has typed does not mean that programs fail.
                dials.failed(service.name(), refusal.get());
            }
        });
    }

    TrialDial trial(DialedService service, String address) {
        return new TrialDial(
                tunneler.context(service.identity()).orElseThrow(() -> new CommandFailure("not logged in")),
                service.service().behindGateway().orElse(service.service().name()),
                DialSelection.at(withoutAlias(service, address)));
    }

    /** This machine may know a service by an alias. Its host needs the service's own address. */
    private static String withoutAlias(DialedService service, String address) {
        return service.share().aliases().entrySet().stream()
                .filter(alias -> address.matches("((tcp|udp):)?" + Pattern.quote(alias.getKey()) + ":.*"))
                .map(alias -> address.replaceFirst(
                        "^((?:tcp|udp):)?" + Pattern.quote(alias.getKey()) + ":",
                        "$1" + Matcher.quoteReplacement(alias.getValue()) + ":"))
                .findFirst()
                .orElse(address);
    }
}
