package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Given;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for one kind of posture check. The commands to create and to change a check share them. */
interface PostureCheckFields {
    /** The kind as {@code typeId} of the management API. */
    String type();

    /** Adds the given options to a request. */
    void addTo(ObjectNode body);

    final class OperatingSystems implements PostureCheckFields {
        @Option(
                names = {"-o", "--os"},
                split = ",",
                paramLabel = "OS[:VERSION]",
                description = "Linux, macOS, Windows, WindowsServer, Android or iOS, each with optional version ranges,"
                        + " e.g. 'Linux:>=5.4.0,Windows:>=10.0.0:<12.0.0'.")
        @Nullable
        List<String> systems;

        @Override
        public String type() {
            return "OS";
        }

        @Override
        public void addTo(ObjectNode body) {
            if (systems != null) {
                ArrayNode list = body.putArray("operatingSystems");
                for (String system : systems) {
                    String[] parts = system.strip().split(":");
                    ArrayNode versions = list.addObject()
                            .put("type", new Choice.OperatingSystem().convert(parts[0]))
                            .putArray("versions");
                    for (int i = 1; i < parts.length; i++) {
                        versions.add(parts[i].strip());
                    }
                }
            }
        }
    }

    final class Domains implements PostureCheckFields {
        @Option(
                names = {"-d", "--domains"},
                split = ",",
                description = "Allowed Windows domains, by NetBIOS name, e.g. CORP.")
        @Nullable
        List<String> domains;

        @Override
        public String type() {
            return "DOMAIN";
        }

        @Override
        public void addTo(ObjectNode body) {
            new Given(body)
                    .put(
                            "domains",
                            domains == null
                                    ? null
                                    : domains.stream()
                                            .map(domain -> domain.toLowerCase(Locale.ROOT))
                                            .toList());
        }
    }

    final class MacAddresses implements PostureCheckFields {
        @Option(
                names = {"-m", "--mac-addresses"},
                split = ",",
                description = "Allowed MAC addresses.")
        @Nullable
        List<String> addresses;

        @Override
        public String type() {
            return "MAC";
        }

        @Override
        public void addTo(ObjectNode body) {
            new Given(body).put("macAddresses", addresses == null ? null : HexText.MAC.clean(addresses));
        }
    }

    final class MfaFields implements PostureCheckFields {
        @Option(
                names = {"-s", "--seconds"},
                description = "Seconds until a new TOTP code is required; -1 means never (the default).")
        @Nullable
        Integer seconds;

        @Option(
                names = {"-w", "--wake"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Require a new TOTP code after the device wakes.")
        @Nullable
        Boolean wake;

        @Option(
                names = {"-u", "--unlock"},
                arity = "0..1",
                fallbackValue = "true",
                description = "Require a new TOTP code after the device is unlocked.")
        @Nullable
        Boolean unlock;

        @Option(
                names = "--ignore-legacy",
                arity = "0..1",
                fallbackValue = "true",
                description = "Ignore --wake and --unlock for SDKs that cannot report these events.")
        @Nullable
        Boolean ignoreLegacy;

        @Override
        public String type() {
            return "MFA";
        }

        @Override
        public void addTo(ObjectNode body) {
            new Given(body)
                    .put("timeoutSeconds", seconds)
                    .put("promptOnWake", wake)
                    .put("promptOnUnlock", unlock)
                    .put("ignoreLegacyEndpoints", ignoreLegacy);
        }
    }

    /** Options for the check of a single program. */
    final class Program implements PostureCheckFields {
        @Option(
                names = {"-s", "--hash-sigs"},
                split = ",",
                paramLabel = "SHA512",
                description = "Allowed SHA-512 hashes of the executable.")
        @Nullable
        List<String> hashes;

        @Option(
                names = {"-f", "--signer-fingerprint"},
                paramLabel = "SHA1",
                description = "SHA-1 fingerprint of the executable's signing certificate.")
        @Nullable
        String signer;

        @Override
        public String type() {
            return "PROCESS";
        }

        @Override
        public void addTo(ObjectNode body) {
            new Given(body)
                    .put("process.hashes", hashes == null ? null : HexText.SHA512.clean(hashes))
                    .put("process.signerFingerprint", signer == null ? null : HexText.SHA1.clean(signer));
        }
    }
}
