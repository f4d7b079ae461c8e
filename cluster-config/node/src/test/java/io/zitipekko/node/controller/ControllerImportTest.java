package io.zitipekko.node.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class ControllerImportTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void noticesAControllerThatListensEverywhere() throws Exception {
        try (ServerSocket controller = new ServerSocket(0, 5, LOOPBACK)) {
            assertThat(ControllerImport.listens("0.0.0.0", controller.getLocalPort()))
                    .isTrue();
        }
    }

    /** Ordinary users may not open ports below 1024. */
    @Test
    void aPortThatCannotBeOpenedIsNoRunningController() throws Exception {
        try (Socket taken = new Socket()) {
            taken.bind(new InetSocketAddress(LOOPBACK, 0));
            assertThat(ControllerImport.listens(LOOPBACK.getHostAddress(), taken.getLocalPort()))
                    .isFalse();
        }
    }
}
