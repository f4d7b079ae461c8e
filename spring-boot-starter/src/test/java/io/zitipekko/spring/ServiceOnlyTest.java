package io.zitipekko.spring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.sdk.socket.ZitiSockets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactory;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** An application that names a service never opens a port in its place. */
final class ServiceOnlyTest {
    /** Without a search for components, which would find parts of the starter in this package. */
    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void doesNotStartWithoutAnIdentity() {
        assertThatThrownBy(
                        () -> SpringApplication.run(Application.class, "--ziti.service-name=shop", "--server.port=0"))
                .rootCause()
                .hasMessageContaining("ziti.id is missing");
    }

    @Test
    void doesNotStartWithAnotherWebServer() {
        WebServerFactory tomcat = new TomcatServletWebServerFactory();
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", Map.of("ziti.service-name", "shop")));
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerBeanDefinition("login", new RootBeanDefinition(ZitiSockets.class));
        var check = new ZitiServiceOnlyAutoConfiguration().zitiServiceOnly(environment, beans);

        assertThatThrownBy(() -> check.customize(new WebServerFactory() {})).hasMessageContaining("Tomcat");
        assertThatCode(() -> check.customize(tomcat)).doesNotThrowAnyException();
    }
}
