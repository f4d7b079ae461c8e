package io.zitipekko.actors.controller.fabric.link;

import io.zitipekko.actors.controller.fabric.FabricContext;

/** The state of the link actors. They own both tables. */
public interface LinkContext extends FabricContext {
    LinkTable links();

    LinkSettings linkSettings();
}
