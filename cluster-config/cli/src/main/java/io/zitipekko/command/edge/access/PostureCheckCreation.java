package io.zitipekko.command.edge.access;

import io.zitipekko.command.RoleAttributes;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge create posture-check KIND …}. */
@Command(
        name = "posture-check",
        description = "Create a posture check: a condition on devices. Service policies select checks by role.",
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

    @Command(name = "os", description = "The device runs one of these operating systems.")
    static final class OfSystem extends Check {
        @Mixin
        PostureCheckFields.OperatingSystems fields = new PostureCheckFields.OperatingSystems();

        @Override
        public void run() {
            create(fields, JSON.createObjectNode());
        }
    }

    @Command(name = "domain", description = "The device belongs to one of these Windows domains.")
    static final class OfDomain extends Check {
        @Mixin
        PostureCheckFields.Domains fields = new PostureCheckFields.Domains();

        @Override
        public void run() {
            create(fields, JSON.createObjectNode());
        }
    }

    @Command(name = "mac", description = "The device has one of these MAC addresses.")
    static final class OfMac extends Check {
        @Mixin
        PostureCheckFields.MacAddresses fields = new PostureCheckFields.MacAddresses();

        @Override
        public void run() {
            create(fields, JSON.createObjectNode());
        }
    }

    @Command(name = "mfa", description = "The user of the device gave a one-time password.")
    static final class OfMfa extends Check {
        @Mixin
        PostureCheckFields.MfaFields fields = new PostureCheckFields.MfaFields();

        @Override
        public void run() {
            ObjectNode body = JSON.createObjectNode()
                    .put("timeoutSeconds", -1)
                    .put("promptOnWake", false)
                    .put("promptOnUnlock", false)
                    .put("ignoreLegacyEndpoints", false);
            create(fields, body);
        }
    }

    @Command(name = "process", description = "The device runs this program.")
    static final class OfProgram extends Check {
        @Parameters(
                index = "1",
                paramLabel = "OS",
                converter = Choice.OperatingSystem.class,
                description = "Operating system: Linux, macOS, Windows or WindowsServer.")
        String system = "";

        @Parameters(index = "2", paramLabel = "PATH", description = "Absolute path of the program.")
        String path = "";

        @Mixin
        PostureCheckFields.Program fields = new PostureCheckFields.Program();

        @Override
        public void run() {
            ObjectNode body = JSON.createObjectNode();
            body.putObject("process").put("osType", system).put("path", path).putArray("hashes");
            create(fields, body);
        }
    }

    @Command(
            name = "process-multi",
            description = "The device runs all or any of these programs. Give all lists in the order of the programs.")
    static final class OfPrograms extends Check {
        @Parameters(
                index = "1",
                paramLabel = "AllOf|AnyOf",
                converter = Choice.Semantic.class,
                description = "AllOf: the device runs all programs. AnyOf: one is enough.")
        String semantic = "";

        @Parameters(
                index = "2",
                split = ",",
                paramLabel = "OS,…",
                converter = Choice.OperatingSystem.class,
                description = "Operating system of each program.")
        List<String> systems = List.of();

        @Parameters(index = "3", split = ",", paramLabel = "PATH,…", description = "Absolute path of each program.")
        List<String> paths = List.of();

        @Option(
                names = {"-s", "--hash-sigs"},
                split = ",",
                paramLabel = "SHA512|…",
                description = "SHA-512 hashes of each program's file, with | between several.")
        List<String> hashes = List.of();

        @Option(
                names = {"-f", "--signer-fingerprints"},
                split = ",",
                paramLabel = "SHA1|…",
                description =
                        "SHA-1 fingerprints of the certificates that signed each program, with | between several.")
        List<String> signers = List.of();

        @Override
        public void run() {
            if (systems.size() != paths.size() || hashes.size() > paths.size() || signers.size() > paths.size()) {
                throw new CommandFailure(paths.size() + " paths, " + systems.size() + " systems, " + hashes.size()
                        + " lists of hashes, " + signers.size()
                        + " of fingerprints (expected: one system for each path, and at most one list of each kind)");
            }
            ObjectNode body = JSON.createObjectNode().put("semantic", semantic);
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
