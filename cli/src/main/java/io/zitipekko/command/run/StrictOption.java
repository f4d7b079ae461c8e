package io.zitipekko.command.run;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.node.controller.ControllerNode;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.Explanation;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** {@code --strict} of the commands that run a controller. */
public final class StrictOption {

    @Option(
            names = "--strict",
            negatable = true,
            description = "Refuse clients that would show routers a token that works alone, and turn direct paths off."
                    + " The whole network stays strict until a start with --no-strict.")
    @Nullable
    Boolean wanted;

    /** Blocks until the model says what the option says. */
    public void apply(ControllerNode node) {
        Model model = node.context().model();
        if (wanted == null || wanted == StrictModes.isOn(model.view())) {
            return;
        }
        Change change = wanted ? StrictModes.on(node.context().clock().instant()) : StrictModes.off();
        try {
            model.propose(new Proposal(
                            List.of(change), Proposal.Author.commandLine(wanted ? "--strict" : "--no-strict")))
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            // Controllers that start together propose the same change.
            if (!ModelException.is(e, wanted ? ModelException.Kind.NOT_UNIQUE : ModelException.Kind.NOT_FOUND)) {
                throw new CommandFailure((wanted ? "--strict" : "--no-strict") + " failed: " + Explanation.of(e), e);
            }
        }
        if (wanted) {
            LoggerFactory.getLogger(StrictOption.class).info("the network is strict from now on");
        } else {
            LoggerFactory.getLogger(StrictOption.class).warn("the network is no longer strict");
        }
    }
}
