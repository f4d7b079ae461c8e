package io.zitipekko.actors.controller.posture;

import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PostureCheck;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A device's answer to a posture query (protocol/05 section 9.4). */
public sealed interface PostureResponse {
    /** The id of the posture check, as the client sent it. */
    String postureCheckId();

    /**
     * The subject of the answer: the type of the check or, for a process, its path. A later answer replaces this one if
     * it has the same subject.
     */
    String about();

    /** The state of the device after this answer. */
    DeviceState applied(DeviceState device, Instant now);

    /** The operating system. */
    record Os(String postureCheckId, String type, String version, String build) implements PostureResponse {
        @Override
        public String about() {
            return PostureCheck.OperatingSystems.TYPE_ID;
        }

        @Override
        public DeviceState applied(DeviceState device, Instant now) {
            return device.withOs(new DeviceState.RunningSystem(type, version, build));
        }
    }

    /** The Windows domain. */
    record Domain(String postureCheckId, String domain) implements PostureResponse {
        @Override
        public String about() {
            return PostureCheck.Domains.TYPE_ID;
        }

        @Override
        public DeviceState applied(DeviceState device, Instant now) {
            return device.withDomain(domain);
        }
    }

    /** All network addresses of the device. */
    record Mac(String postureCheckId, List<String> addresses) implements PostureResponse {
        public Mac {
            addresses = List.copyOf(addresses);
        }

        @Override
        public String about() {
            return PostureCheck.MacAddresses.TYPE_ID;
        }

        @Override
        public DeviceState applied(DeviceState device, Instant now) {
            return device.withMacAddresses(addresses);
        }
    }

    /** The state of one process. */
    record Process(String postureCheckId, String path, boolean isRunning, String hash, List<String> signerFingerprints)
            implements PostureResponse {
        public Process {
            signerFingerprints = List.copyOf(signerFingerprints);
        }

        /** The same answer for the executable at this path. */
        public Process at(String executable) {
            return new Process(postureCheckId, executable, isRunning, hash, signerFingerprints);
        }

        @Override
        public String about() {
            return path;
        }

        @Override
        public DeviceState applied(DeviceState device, Instant now) {
            Map<String, DeviceState.RunningProcess> processes = new LinkedHashMap<>(device.processes());
            processes.put(path, new DeviceState.RunningProcess(isRunning, hash, signerFingerprints));
            return device.withProcesses(processes);
        }
    }

    /** The device has just been woken, unlocked, or both. */
    record EndpointState(String postureCheckId, boolean woken, boolean unlocked) implements PostureResponse {
        public static final String TYPE_ID = "ENDPOINT_STATE";

        @Override
        public String about() {
            return TYPE_ID;
        }

        @Override
        public DeviceState applied(DeviceState device, Instant now) {
            return device.withWokenAt(woken ? now : device.wokenAt())
                    .withUnlockedAt(unlocked ? now : device.unlockedAt());
        }
    }
}
