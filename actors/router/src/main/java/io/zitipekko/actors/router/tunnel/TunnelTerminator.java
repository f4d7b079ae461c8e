package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.tunneler.overlay.Binding;
import io.zitipekko.actors.tunneler.overlay.IncomingDial;
import io.zitipekko.actors.tunneler.overlay.Terminator;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A terminator of this router's tunneler. The engine changes it, and {@link TerminatorAnnouncer} tells the controllers. */
public final class TunnelTerminator implements Terminator {
    private final String id = UUID.randomUUID().toString();
    private final TunnelTerminators table;
    private final ActorRef<TerminatorAnnouncer.Command> announcer;
    private final Consumer<IncomingDial> clients;
    private volatile Binding binding;
    private volatile Optional<String> problem = Optional.of("no controller has its terminator yet");

    TunnelTerminator(
            Binding binding,
            Consumer<IncomingDial> clients,
            TunnelTerminators table,
            ActorRef<TerminatorAnnouncer.Command> announcer) {
        this.binding = binding;
        this.clients = clients;
        this.table = table;
        this.announcer = announcer;
    }

    /** Chosen by this router; also its address. */
    public String id() {
        return id;
    }

    /** With the rank after the health checks. */
    public Binding binding() {
        return binding;
    }

    /** Whether a controller has it, as far as this router knows. */
    public boolean established() {
        return problem.isEmpty();
    }

    void open() {
        table.put(this);
        announcer.tell(new TerminatorAnnouncer.Changed(id));
    }

    void serve(IncomingDial dial) {
        clients.accept(dial);
    }

    /** @param refusal empty if a controller has it now */
    void announced(Optional<String> refusal) {
        problem = refusal;
    }

    @Override
    public void update(Binding other) {
        binding = other;
        announcer.tell(new TerminatorAnnouncer.Changed(id));
    }

    @Override
    public void reportHealth(boolean passed) {
        announcer.tell(new TerminatorAnnouncer.Checked(id, passed));
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        table.remove(id);
        announcer.tell(new TerminatorAnnouncer.Changed(id));
    }

    @Override
    public String toString() {
        return binding.toString();
    }
}
