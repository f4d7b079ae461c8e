package io.zitipekko.actors.model.entity;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.zitipekko.actors.model.id.PostureCheckId;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A condition on the device of an identity. A service policy that selects the check grants its rights only to devices
 * that pass it (protocol/06 section 6.13).
 *
 * @param name unique
 * @param version 1 for a new check; increases by 1 with each change
 * @param subtype the condition; its type never changes
 */
public record PostureCheck(
        PostureCheckId id, Meta meta, String name, Set<String> roleAttributes, long version, Subtype subtype)
        implements Entity {
    public PostureCheck {
        roleAttributes = Immutable.attributes(roleAttributes);
    }

    /** The condition. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "typeId")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = OperatingSystems.class, name = OperatingSystems.TYPE_ID),
        @JsonSubTypes.Type(value = Domains.class, name = Domains.TYPE_ID),
        @JsonSubTypes.Type(value = MacAddresses.class, name = MacAddresses.TYPE_ID),
        @JsonSubTypes.Type(value = Mfa.class, name = Mfa.TYPE_ID),
        @JsonSubTypes.Type(value = SingleProcess.class, name = SingleProcess.TYPE_ID),
        @JsonSubTypes.Type(value = ProcessMulti.class, name = ProcessMulti.TYPE_ID)
    })
    public sealed interface Subtype {
        /** OpenZiti's name of the type, e.g. {@code OS}. */
        String typeId();
    }

    /**
     * The device has one of these operating systems.
     *
     * @param operatingSystems one entry per system; if there are several, the last one counts
     */
    public record OperatingSystems(List<OperatingSystem> operatingSystems) implements Subtype {
        public static final String TYPE_ID = "OS";

        public OperatingSystems {
            Map<OsType, OperatingSystem> byType = new LinkedHashMap<>();
            Immutable.list(operatingSystems).forEach(system -> byType.put(system.type(), system));
            operatingSystems = List.copyOf(byType.values());
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * An accepted operating system.
     *
     * @param versions ranges of semantic versions; one of them must contain the device's version. Empty: all versions
     *     pass
     */
    public record OperatingSystem(OsType type, List<String> versions) {
        public OperatingSystem {
            versions = Immutable.list(versions);
        }
    }

    /** The device is in one of these Windows domains. */
    public record Domains(List<String> domains) implements Subtype {
        public static final String TYPE_ID = "DOMAIN";

        public Domains {
            domains = Immutable.list(domains);
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * A network interface of the device has one of these addresses.
     *
     * @param macAddresses in any form; stored as lower-case hexadecimal without separators
     */
    public record MacAddresses(List<String> macAddresses) implements Subtype {
        public static final String TYPE_ID = "MAC";

        public MacAddresses {
            macAddresses = Immutable.hexadecimal(macAddresses);
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * The user has given a second factor.
     *
     * @param timeoutSeconds how long the second factor counts; -1: forever. The console sends 0 for forever, so 0 and
     *     all negative values become -1
     * @param promptOnWake whether the user must repeat it some minutes after the device wakes up
     * @param promptOnUnlock whether the user must repeat it some minutes after the device is unlocked
     * @param ignoreLegacyEndpoints whether clients that cannot report waking and unlocking need not repeat it
     */
    public record Mfa(long timeoutSeconds, boolean promptOnWake, boolean promptOnUnlock, boolean ignoreLegacyEndpoints)
            implements Subtype {
        public static final String TYPE_ID = "MFA";
        /** The second factor counts forever. */
        public static final long NO_TIMEOUT = -1;

        public Mfa {
            timeoutSeconds = timeoutSeconds <= 0 ? NO_TIMEOUT : timeoutSeconds;
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * A process runs on the device.
     *
     * @param process its hashes and fingerprints are stored in lower case, as OpenZiti does, and otherwise as given, because
     *     clients compare the answer with their own text
     */
    public record SingleProcess(Program process) implements Subtype {
        public static final String TYPE_ID = "PROCESS";

        public SingleProcess {
            process = new Program(
                    process.osType(),
                    process.path(),
                    Immutable.lowerCase(process.hashes()),
                    Immutable.lowerCase(process.signerFingerprints()));
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * Several processes run on the device.
     *
     * @param semantic whether all of them must run, or any
     * @param processes stored as given, because clients compare the answer with their own text
     */
    public record ProcessMulti(Semantic semantic, List<Program> processes) implements Subtype {
        public static final String TYPE_ID = "PROCESS_MULTI";

        public ProcessMulti {
            processes = Immutable.list(processes);
        }

        @Override
        public String typeId() {
            return TYPE_ID;
        }
    }

    /**
     * A program that must run.
     *
     * @param path the path of the executable; compared exactly
     * @param hashes accepted hashes of the executable, hexadecimal; empty: any hash
     * @param signerFingerprints accepted certificates of the program's signer, hexadecimal; empty: any signer
     */
    public record Program(OsType osType, String path, List<String> hashes, List<String> signerFingerprints) {
        public Program {
            hashes = Immutable.list(hashes);
            signerFingerprints = Immutable.list(signerFingerprints);
        }

        /** The same program with hashes and fingerprints in lower case and without separators, ready to be compared. */
        public Program normalized() {
            return new Program(osType, path, Immutable.hexadecimal(hashes), Immutable.hexadecimal(signerFingerprints));
        }
    }

    /** The operating systems with OpenZiti's names. */
    public enum OsType {
        WINDOWS("Windows"),
        WINDOWS_SERVER("WindowsServer"),
        ANDROID("Android"),
        IOS("iOS"),
        LINUX("Linux"),
        MAC_OS("macOS");

        private final String wireName;

        OsType(String wireName) {
            this.wireName = wireName;
        }

        @JsonValue
        public String wireName() {
            return wireName;
        }

        public static Optional<OsType> named(String wireName) {
            return Arrays.stream(values())
                    .filter(type -> type.wireName.equals(wireName))
                    .findFirst();
        }

        @JsonCreator
        static OsType stored(String wireName) {
            return named(wireName)
                    .orElseThrow(() -> new IllegalArgumentException("operating system '" + wireName
                            + "': expected one of "
                            + Arrays.stream(values()).map(OsType::wireName).toList()));
        }
    }
}
