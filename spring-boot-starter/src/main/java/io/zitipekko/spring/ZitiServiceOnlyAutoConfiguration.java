package io.zitipekko.spring;

import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.Set;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * Ends the start of an application whose web server cannot be the service {@code ziti.service-name}. Otherwise it would
 * open the port that its operator wants to avoid.
 */
@AutoConfiguration
@ConditionalOnClass(WebServerFactory.class)
@ConditionalOnProperty("ziti.service-name")
public class ZitiServiceOnlyAutoConfiguration {
    private static final Set<String> SUPPORTED = Set.of(
            "org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory",
            "org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory");

    @Bean
    WebServerFactoryCustomizer<WebServerFactory> zitiServiceOnly(Environment environment, ListableBeanFactory beans) {
        return factory -> {
            String service = "ziti.service-name is '" + environment.getProperty("ziti.service-name") + "', but ";
            if (beans.getBeanNamesForType(ZitiSockets.class).length == 0) {
                throw new IllegalStateException(service + "ziti.id is missing (expected: the identity file of the"
                        + " application, or ziti.join.key-file or ziti.join.rule). The web server would open a port");
            }
            if (!isSupported(factory.getClass())) {
                throw new IllegalStateException(
                        service + "the web server comes from "
                                + factory.getClass().getName()
                                + " (expected: Spring Boot 4 with Spring MVC on Tomcat, or WebFlux on Reactor Netty). It would open a port");
            }
        };
    }

    /** Compares names, because the class is missing where another web server is used. */
    private static boolean isSupported(Class<?> factory) {
        for (Class<?> type = factory; type != null; type = type.getSuperclass()) {
            if (SUPPORTED.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }
}
