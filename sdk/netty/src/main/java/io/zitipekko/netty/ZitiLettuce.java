package io.zitipekko.netty;

import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.Bootstrap;
import io.netty.resolver.NoopAddressResolverGroup;
import io.zitipekko.sdk.socket.ZitiSockets;
import java.lang.reflect.Field;

/** Lettuce over services. */
public final class ZitiLettuce {
    private ZitiLettuce() {}

    /** Makes Lettuce dial the addresses of {@link ZitiSockets#socketFactory()}, and no others. */
    public static ClientResources.Builder configure(ClientResources.Builder resources, ZitiSockets ziti) {
        Field factory = channelFactory();
        return resources.addressResolverGroup(NoopAddressResolverGroup.INSTANCE).nettyCustomizer(new NettyCustomizer() {
            @Override
            public void afterBootstrapInitialized(Bootstrap bootstrap) {
                try {
                    factory.set(bootstrap, ZitiNetty.channels(ziti));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("the field was made accessible", e);
                }
            }
        });
    }

    /** Lettuce always sets its own channel class, and Netty lets nobody set a second one. */
    private static Field channelFactory() {
        try {
            Field field = AbstractBootstrap.class.getDeclaredField("channelFactory");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(
                    "this version of Netty cannot give Lettuce another channel (expected: 4.2)", e);
        }
    }
}
