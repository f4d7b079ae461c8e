package io.zitipekko.sdk.device;

import java.util.List;

/**
 * The state of this machine, as far as posture checks ask for it.
 *
 * @param osType {@code Linux}, {@code macOS}, {@code Windows} or {@code WindowsServer}; otherwise Java's name of the
 *     system
 * @param osVersion three numbers with dots between them
 * @param domain domain of a Windows machine; otherwise empty
 * @param macAddresses hexadecimal digits without colons
 * @param processes the programs that posture checks ask for
 */
record MachineState(
        String osType, String osVersion, String domain, List<String> macAddresses, List<ProcessState> processes) {
    MachineState {
        macAddresses = List.copyOf(macAddresses);
        processes = List.copyOf(processes);
    }

    /**
     * State of one program.
     *
     * @param hash SHA-512 of the program's file; empty when the program does not run or the file cannot be read
     */
    record ProcessState(String path, boolean isRunning, String hash) {}
}
