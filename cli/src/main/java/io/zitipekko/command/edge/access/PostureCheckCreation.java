package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.terminal.CommandFailure;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge create posture-check KIND …}. */
@Command(
        name = "posture-check",
        description = "Create a posture check: a requirement that service policies can place on devices.",
        subcommands = {
            PostureCheckCreation.OfSystem.class,
            PostureCheckCreation.OfDomain.class,
            PostureCheckCreation.OfMac.class,
            PostureCheckCreation.OfMfa.class,
            PostureCheckCreation.OfProgram.class,
            PostureCheckCreation.OfPrograms.class
        })
public final class PostureCheckCreation {
    private PostureCheckCreation() {}

    abstract static class Check extends Creation.Tagged {
        @Mixin
        Named named = new Named();

        @Mixin
        RoleAttributes attributes = new RoleAttributes();

        void create(PostureCheckFields fields, ObjectNode body) {
            body.put("name", named.name).put("typeId", fields.type());
            body.set("roleAttributes", texts(attributes.orEmpty()));
            fields.addTo(body);
            create("posture-checks", body);
        }
    }

    @Command(name = "os", description = "Require one of the given operating systems.")
    static final class OfSystem extends Check {
        @Mixin
        PostureCheckFields.OperatingSystems fields = new PostureCheckFields.OperatingSystems();

        @Override
        public void run() {
            create(fields, JSON.objectNode());
        }
    }

    @Command(name = "domain", description = "Require membership in one of the given Windows domains.")
    static final class OfDomain extends Check {
        @Mixin
        PostureCheckFields.Domains fields = new PostureCheckFields.Domains();

        @Override
        public void run() {
            create(fields, JSON.objectNode());
        }
    }

    @Command(name = "mac", description = "Require one of the given MAC addresses.")
    static final class OfMac extends Check {
        @Mixin
        PostureCheckFields.MacAddresses fields = new PostureCheckFields.MacAddresses();

        @Override
        public void run() {
            create(fields, JSON.objectNode());
        }
    }

    @Command(name = "mfa", description = "Require MFA (TOTP).")
    static final class OfMfa extends Check {
        @Mixin
        PostureCheckFields.MfaFields fields = new PostureCheckFields.MfaFields();

        @Override
        public void run() {
            ObjectNode body = JSON.objectNode()
                    .put("timeoutSeconds", -1)
                    .put("promptOnWake", false)
                    .put("promptOnUnlock", false)
                    .put("ignoreLegacyEndpoints", false);
            create(fields, body);
        }
    }

    @Command(name = "process", description = "Require a running process.")
    static final class OfProgram extends Check {
        @Parameters(
                index = "1",
                paramLabel = "OS",
                converter = Choice.OperatingSystem.class,
                description = "Operating system: Linux, macOS, Windows or WindowsServer.")
        String system = "";

        @Parameters(index = "2", paramLabel = "PATH", description = "Absolute path of the executable.")
        String path = "";

        @Mixin
        PostureCheckFields.Program fields = new PostureCheckFields.Program();

        @Override
        public void run() {
            ObjectNode body = JSON.objectNode();
            body.putObject("process").put("osType", system).put("path", path).putArray("hashes");
            create(fields, body);
        }
    }

    @Command(
            name = "process-multi",
            description = "Require all or any of several running processes. All lists must be in the same order.")
    static final class OfPrograms extends Check {
        @Parameters(
                index = "1",
                paramLabel = "AllOf|AnyOf",
                converter = Choice.Semantic.class,
                description = "AllOf: all processes must be running. AnyOf: one is enough.")
        String semantic = "";

        @Parameters(
                index = "2",
                split = ",",
                paramLabel = "OS,…",
                converter = Choice.OperatingSystem.class,
                description = "Operating system of each process.")
        List<String> systems = List.of();

        @Parameters(index = "3", split = ",", paramLabel = "PATH,…", description = "Absolute path of each executable.")
        List<String> paths = List.of();

        @Option(
                names = {"-s", "--hash-sigs"},
                split = ",",
                paramLabel = "SHA512|…",
                description = "SHA-512 hashes of each executable; separate alternatives with |.")
        List<String> hashes = List.of();

        @Option(
                names = {"-f", "--signer-fingerprints"},
                split = ",",
                paramLabel = "SHA1|…",
                description =
                        "SHA-1 fingerprints of each executable's signing certificate; separate alternatives with |.")
        List<String> signers = List.of();

        @Override
        public void run() {
            if (systems.size() != paths.size() || hashes.size() > paths.size() || signers.size() > paths.size()) {
                throw new CommandFailure(
                        paths.size() + " paths, " + systems.size() + " operating systems, " + hashes.size()
                                + " hash lists, " + signers.size()
                                + " fingerprint lists (expected: one operating system per path, and at most one list of each kind)");
            }
            ObjectNode body = JSON.objectNode().put("semantic", semantic);
            ArrayNode programs = body.putArray("processes");
            for (int i = 0; i < paths.size(); i++) {
                ObjectNode program = programs.addObject()
                        .put("osType", systems.get(i).strip())
                        .put("path", paths.get(i).strip());
                program.set("hashes", texts(HexText.SHA512.clean(group(hashes, i))));
                program.set("signerFingerprints", texts(HexText.SHA1.clean(group(signers, i))));
            }
            create(new Several(), body);
        }

        private static List<String> group(List<String> groups, int index) {
            return index < groups.size() ? Arrays.asList(groups.get(index).split("\\|")) : List.of();
        }

        private static final class Several implements PostureCheckFields {
            @Override
            public String type() {
                return "PROCESS_MULTI";
            }

            @Override
            public void addTo(ObjectNode body) {
                // The request already has all programs.
            }
        }
    }
}
