package io.zitipekko.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.zitipekko.micrometer.ZitiMetrics;
import io.zitipekko.sdk.socket.ZitiSockets;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the SDK's metrics to the application's. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(MeterBinder.class)
class MetricsReport {
    @Bean
    @ConditionalOnMissingBean
    ZitiMetrics zitiMetrics(ZitiSockets sockets) {
        return new ZitiMetrics(sockets.context());
    }
}
