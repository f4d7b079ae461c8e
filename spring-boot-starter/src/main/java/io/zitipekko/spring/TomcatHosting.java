package io.zitipekko.spring;

import io.zitipekko.sdk.socket.ZitiSockets;
import org.apache.catalina.startup.Tomcat;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Hosts a service with the embedded Tomcat. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({Tomcat.class, TomcatServletWebServerFactory.class})
@ConditionalOnProperty("ziti.service-name")
class TomcatHosting {
    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> zitiService(
            ZitiSockets sockets, @Value("${ziti.service-name}") String service, Environment environment) {
        return factory -> {
            factory.setProtocol(ServiceProtocol.class.getName());
            // There is no port. Logs show this one.
            factory.setPort(0);
            factory.addEngineValves(new CallerValve());
            factory.addConnectorCustomizers(connector -> ServiceHosting.host(connector, sockets, service, environment));
        };
    }
}
