package io.zitipekko.actors.controller.directory;

import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.type.Controllers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The addresses at which routers find the controllers. This controller's address comes first. */
public record ControlAddresses(String own, Model model) implements Supplier<List<String>> {
    @Override
    public List<String> get() {
        Set<String> addresses = new LinkedHashSet<>();
        addresses.add(own);
        model.view().all(Controllers.TYPE).forEach(controller -> addresses.add(controller.controlAddress()));
        return List.copyOf(addresses);
    }
}
