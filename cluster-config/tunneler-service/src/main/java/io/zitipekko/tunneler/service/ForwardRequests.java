package io.zitipekko.tunneler.service;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.port.Forward;
import io.zitipekko.actors.tunneler.port.ForwardState;
import io.zitipekko.node.agent.TunnelerSocket.Sender;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Foreground;
import io.zitipekko.terminal.NetworkText;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.IpLiteral;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.tunneler.protocol.Request;
import io.zitipekko.tunneler.protocol.TunnelerStatus.Port;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds and removes the local ports of a running engine, for {@code forward} and for the command of {@code request}. The engine has the
 * ports. This class decides who may change them, and how long each one lasts. A change that fails leaves nothing behind. Blocks.
 */
final class ForwardRequests {
    private static final int MAX_PORTS = 200;
    private static final int FIRST_UNPRIVILEGED = 1_024;
    private static final String LAST_NUMBER = ". The local port is the last number, as in 192.168.50.10:445:8445";

    /** Asks a controller. */
    interface Requestable {
        /** Whether an identity may ask for a service with such a name. */
        boolean includes(Predicate<String> service);
    }

    private final Engine engine;
    private final Optional<KeptForwards> kept;
    private final Requestable requestable;
    private final Function<String, Optional<String>> loginRefusals;
    /** The ports that end with a process, which may be killed before it removes them. */
    private final Map<Forward, Long> ofProcesses = new ConcurrentHashMap<>();

    private volatile List<Forward> stored;

    /**
     * @param kept empty if the tunneler has no state directory
     * @param loginRefusals tells why the identity of a service cannot log in
     */
    ForwardRequests(
            Engine engine,
            Optional<KeptForwards> kept,
            Requestable requestable,
            Function<String, Optional<String>> loginRefusals) {
        this.loginRefusals = loginRefusals;
        this.engine = engine;
        this.kept = kept;
        this.requestable = requestable;
        this.stored = kept.map(KeptForwards::readOrWarn).orElse(List.of());
    }

    /** A port stays while its identity cannot log in, so that no other program takes it meanwhile. */
    List<Port> list() {
        return engine.forwards().stream()
                .map(state -> row(
                        state,
                        state.kind() == ForwardState.Kind.OPEN
                                ? loginRefusals.apply(state.service())
                                : Optional.empty(),
                        Optional.empty()))
                .toList();
    }

    private Port row(ForwardState state, Optional<String> refusal, Optional<String> users) {
        Forward forward = state.forward();
        return new Port(
                forward.toString(),
                forward.bind().type(),
                forward.bind().hostAndPort(),
                forward.target(),
                state.service(),
                state.destination().map(HostPort::toString).orElse(""),
                refusal.isPresent() ? "refused" : state.kind().name().toLowerCase(Locale.ROOT),
                refusal.orElse(state.problem()),
                ofProcesses.containsKey(forward) ? "command" : stored.contains(forward) ? "kept" : "run",
                users);
    }

    synchronized Port add(Request.AddForward request, Sender sender) throws IOException {
        requireOwner(sender);
        boolean ofProcess = request.pid().isPresent();
        Forward forward = parse(request);
        // The system's service may bind these ports, and must not lend that right to a user.
        if (sender == Sender.OWNER && forward.bind().port() < FIRST_UNPRIVILEGED) {
            throw new CommandFailure(
                    "a port below " + FIRST_UNPRIVILEGED + " needs root: use sudo, or choose another" + LAST_NUMBER);
        }
        List<Forward> present =
                engine.forwards().stream().map(ForwardState::forward).toList();
        boolean isNew = !present.contains(forward);
        Optional<Forward> rival = present.stream()
                .filter(other ->
                        other.bind().equals(forward.bind()) && (isNew || ofProcess || ofProcesses.containsKey(other)))
                .findAny();
        if (rival.isPresent()) {
            throw new CommandFailure("port " + forward.local() + " leads to "
                    + NetworkName.of(rival.get().target()) + " already: remove it with 'forward --remove "
                    + forward.local() + "', or choose another");
        }
        if (isNew && present.size() >= MAX_PORTS) {
            throw new CommandFailure("the tunneler has " + MAX_PORTS + " local ports already: remove one");
        }
        boolean added = false;
        try {
            Foreground.await(engine.forward(forward));
            ForwardState state = usable(forward, ofProcess, request.waits());
            if (ofProcess) {
                endWith(request.pid().orElseThrow(), forward);
            } else {
                store(forward, true);
            }
            added = true;
            return row(state, Optional.empty(), engine.portUsers(state.service()::equals));
        } finally {
            if (isNew && !added) {
                Foreground.await(engine.unforward(forward));
            }
        }
    }

    private static void requireOwner(Sender sender) {
        if (sender == Sender.OTHER) {
            throw new CommandFailure("only root and the owner of the machine's tunneler change its ports: use sudo");
        }
    }

    private static Forward parse(Request.AddForward request) {
        String text = request.forward();
        String host =
                request.pid().isPresent() ? request.loopback().orElse(KeptForwards.LOOPBACK) : KeptForwards.LOOPBACK;
        boolean isLocal =
                IpLiteral.parse(host).filter(InetAddress::isLoopbackAddress).isPresent();
        Optional<Forward> parsed =
                isLocal && text.matches("\\P{Cc}{1,1024}") ? Forward.parse(text, host) : Optional.empty();
        return parsed.filter(forward -> forward.bind().port() > 0)
                .orElseThrow(() -> new CommandFailure("'" + text + "' (expected: " + Forward.FORMS
                        + ", and a port from 1 to 65535; e.g. db:15432 or 192.168.50.10:445:8445)"));
    }

    /** A target that nobody may dial or ask for is most likely misspelled. */
    private ForwardState usable(Forward forward, boolean ofProcess, boolean wait) {
        ForwardState state = engine.forwards().stream()
                .filter(each -> each.forward().equals(forward))
                .findAny()
                .orElseThrow();
        String refusal = "no port for " + NetworkName.of(forward.toString()) + ": "
                + (state.kind() == ForwardState.Kind.UNUSABLE
                                && !state.service().equals(forward.target())
                        ? "service " + NetworkName.of(state.service()) + ": "
                        : "")
                + NetworkText.of(state.problem());
        return switch (state.kind()) {
            case OPEN -> state;
            case UNUSABLE -> throw new CommandFailure(refusal);
            case UNAVAILABLE -> throw new CommandFailure(refusal + LAST_NUMBER);
            case WAITING -> {
                String bare = forward.target().replaceFirst("(\\.ziti)?(:[0-9]+)?$", "");
                if (ofProcess
                        || !(wait
                                || requestable.includes(name -> name.equals(forward.target()) || name.equals(bare)))) {
                    throw new CommandFailure(
                            refusal + ". 'list services' shows yours, and --wait keeps the port for later");
                }
                Foreground.await(engine.claimRequestable());
                yield state;
            }
        };
    }

    private void endWith(long pid, Forward forward) {
        ProcessHandle process =
                ProcessHandle.of(pid).orElseThrow(() -> new CommandFailure("the tunneler cannot see process " + pid));
        ofProcesses.put(forward, pid);
        if (!process.equals(ProcessHandle.current())) {
            var _ = process.onExit().thenRun(() -> {
                if (ofProcesses.remove(forward, pid)) {
                    engine.unforward(forward);
                }
            });
        }
    }

    private void store(Forward forward, boolean keep) throws IOException {
        List<Forward> now = new ArrayList<>(stored);
        now.removeIf(other -> keep ? other.bind().equals(forward.bind()) : other.equals(forward));
        if (keep) {
            now.add(forward);
        }
        if (kept.isPresent() && !now.equals(stored)) {
            kept.get().write(now);
            stored = List.copyOf(now);
        }
    }

    /** Returns the ports that it has removed. */
    synchronized List<Port> remove(Request.RemoveForward request, Sender sender) throws IOException {
        requireOwner(sender);
        String text = request.forward();
        List<ForwardState> all = new ArrayList<>(engine.forwards());
        // A start with --forward may have left out kept ones.
        stored.stream()
                .filter(forward ->
                        all.stream().noneMatch(state -> state.forward().equals(forward)))
                .toList()
                .forEach(forward -> all.add(new ForwardState(forward, ForwardState.Kind.WAITING, "", "")));
        String plain = text.replaceFirst(":tcp$", "");
        List<ForwardState> found = Stream.<Predicate<Forward>>of(
                        forward -> forward.toString().equals(plain),
                        forward -> forward.local().equals(plain),
                        forward -> forward.target().equals(text),
                        forward -> (forward.bind().type() + ":" + forward.bind().hostAndPort())
                                .equals(text.startsWith("udp:") ? text : "tcp:" + text),
                        forward -> Integer.toString(forward.bind().port()).equals(text))
                .map(matches -> all.stream()
                        .filter(state -> matches.test(state.forward())
                                && request.pid()
                                        .map(pid -> pid.equals(ofProcesses.get(state.forward())))
                                        .orElse(true))
                        .toList())
                .filter(states -> !states.isEmpty())
                .findFirst()
                .orElseThrow(() -> new CommandFailure("there is no local port '" + text + "': 'forward' lists them"));
        List<Port> removed = new ArrayList<>();
        for (ForwardState state : found) {
            removed.add(row(state, Optional.empty(), Optional.empty()));
            store(state.forward(), false);
            ofProcesses.remove(state.forward());
            Foreground.await(engine.unforward(state.forward()));
        }
        return removed;
    }
}
