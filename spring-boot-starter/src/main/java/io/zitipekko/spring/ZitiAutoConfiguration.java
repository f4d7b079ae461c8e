package io.zitipekko.spring;

import io.opentelemetry.api.OpenTelemetry;
import io.zitipekko.sdk.Join;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AbstractDependsOnBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Logs the application in, unless it has its own {@link ZitiSockets}, and hosts {@code ziti.service-name} with its web server. */
@AutoConfiguration
@Conditional(ZitiAutoConfiguration.HasIdentity.class)
@Import({TomcatHosting.class, ReactorHosting.class, HealthReport.class, MetricsReport.class})
public class ZitiAutoConfiguration {
    static final class HasIdentity extends AnyNestedCondition {
        HasIdentity() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnProperty("ziti.id")
        static final class File {}

        @ConditionalOnProperty("ziti.join.key-file")
        static final class Key {}

        @ConditionalOnProperty("ziti.join.rule")
        static final class Rule {}

        @ConditionalOnBean(ZitiSockets.class)
        static final class Own {}
    }

    /** Sockets to the services of the network. Logs out when the application ends, after the web server has stopped. */
    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    ZitiSockets zitiSockets(Environment environment, ObjectProvider<OpenTelemetry> telemetry) throws IOException {
        Binder binder = Binder.get(environment);
        ZitiOptions options = ZitiOptions.DEFAULTS
                .withRenewal(binder.bind("ziti.renew", Boolean.class).orElse(true))
                .withDirectPaths(binder.bind("ziti.direct-paths", Boolean.class).orElse(true))
                .withResumeTimeout(
                        binder.bind("ziti.resume-timeout", Duration.class).orElse(ZitiOptions.DEFAULTS.resumeTimeout()))
                .withKeepsTrying(ServiceHosting.keepsTrying(environment));
        // Spring Boot does not make its instance the global one.
        OpenTelemetry instance = telemetry.getIfUnique();
        return logIn(environment, instance == null ? options : options.withOpenTelemetry(instance));
    }

    private static ZitiSockets logIn(Environment environment, ZitiOptions options) throws IOException {
        List<String> given = Stream.of("ziti.id", "ziti.join.key-file", "ziti.join.rule")
                .filter(environment::containsProperty)
                .toList();
        if (given.size() > 1) {
            throw new IllegalStateException(String.join(" and ", given) + " are set (expected: only one of them)");
        }
        return switch (given.getFirst()) {
            case "ziti.id" -> ZitiSockets.connect(file(environment, "ziti.id"), options);
            case "ziti.join.key-file" ->
                ZitiSockets.join(Join.withKey(file(environment, "ziti.join.key-file")), options);
            default ->
                ZitiSockets.join(
                        Join.byRule(
                                environment.getRequiredProperty("ziti.join.url"),
                                environment.getRequiredProperty("ziti.join.rule"),
                                file(environment, "ziti.join.token-file")),
                        options);
        };
    }

    private static Path file(Environment environment, String property) {
        return Binder.get(environment)
                .bind(property, Path.class)
                .orElseThrow(() -> new IllegalStateException(property + " is missing (expected: the path of a file)"));
    }

    /** For applications with streams. {@link ZitiSockets} closes it. */
    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    ZitiContext zitiContext(ZitiSockets sockets) {
        return sockets.context();
    }

    /** A driver's socket factory then finds the application's login, and a pool closes before that login does. */
    @Bean
    @ConditionalOnBean(name = "zitiSockets")
    static AbstractDependsOnBeanFactoryPostProcessor zitiBeforeDataSources() {
        return new AbstractDependsOnBeanFactoryPostProcessor(DataSource.class, "zitiSockets") {};
    }
}
