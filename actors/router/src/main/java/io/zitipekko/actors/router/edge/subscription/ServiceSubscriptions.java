package io.zitipekko.actors.router.edge.subscription;

import com.google.protobuf.MessageLite;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.datamodel.ServiceCatalog;
import io.zitipekko.actors.router.edge.posture.PosturedAccess;
import io.zitipekko.actors.router.edge.session.EdgeSession;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.control.proto.edge.DataState;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.edge.proto.PostureStateChange;
import io.zitipekko.transport.edge.proto.ServiceChangeSet;
import io.zitipekko.transport.ssh.SshVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.util.ByteString;
import org.roaringbitmap.RoaringBitmap;

/**
 * Sends each subscribed SDK the services that its identity may dial and bind: first all, then changes, and the posture
 * checks that its device passes. If an SDK reads slowly, it later gets one message with the newest state, so nothing
 * queues up. A change for many is {@linkplain PushQueue spread}. The edge side starts one for each router. It resumes after a failure, and SDKs that miss a message request
 * everything again.
 */
public final class ServiceSubscriptions extends AbstractBehavior<ServiceSubscriptions.Command> {
    /** The messages of this actor. */
    public sealed interface Command {}

    /** An SDK subscribes and needs the complete state first. */
    public record Subscribe(Channel channel, EdgeSession session) implements Command {}

    /** An SDK has ended its subscription or disconnected. */
    public record Unsubscribe(Channel channel) implements Command {}

    /** An SDK has missed a state of its posture checks. */
    public record Resync(Channel channel) implements Command {}

    /** An SDK has requests, which {@code subscription} contains. */
    public record Requested(Channel channel, EdgeSession session, Subscription subscription) implements Command {}

    /** The data model changed. */
    public record ModelChanged(RouterDataModel.Change change) implements Command {}

    /**
     * A session's device has reported a new state, or a time has expired.
     *
     * @param waiting the sessions with such a message that waits; this actor removes the session
     */
    public record PostureChanged(ApiSessionId session, Set<ApiSessionId> waiting) implements Command {}

    /** A controller has told the digest of the SSH machines. */
    public record SshChanged(SshVersion version) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    private record Writable(Channel channel) implements Command {}

    /** With more changes, the SDK gets the complete state again. */
    private static final int MAX_CHANGED = 1000;

    /** Fewer known services than this are not worth a search for those that are gone. */
    private static final int FEW = 10_000;

    private static final Lane LANE = Lane.LOW;

    private final RouterDataModel model;
    private final PosturedAccess access;
    private final Map<Channel, Subscriber> subscribers = new HashMap<>();
    private final Map<ApiSessionId, Set<Subscriber>> bySession = new HashMap<>();
    private final Map<IdentityId, Set<Subscriber>> byIdentity = new HashMap<>();
    private final KnownServices numbers = new KnownServices();
    private final ServiceLists lists = new ServiceLists(numbers);
    /** The number of known services at which those that are gone are forgotten. */
    private int forgetAt = FEW;

    private final TimerScheduler<Command> timers;
    private final PushQueue queue = new PushQueue(this::pushed);
    private long messagesSent;
    private SshVersion ssh = new SshVersion("", 0);

    public static Behavior<Command> create(RouterDataModel model, PosturedAccess access) {
        Behavior<Command> behavior = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new ServiceSubscriptions(context, timers, model, access)));
        return Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume());
    }

    private ServiceSubscriptions(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            RouterDataModel model,
            PosturedAccess access) {
        super(context);
        this.timers = timers;
        this.model = model;
        this.access = access;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Subscribe.class, this::onSubscribe)
                .onMessage(Unsubscribe.class, this::onUnsubscribe)
                .onMessage(Requested.class, this::onRequested)
                .onMessage(Resync.class, m -> told(m.channel(), subscriber -> subscriber.states = true))
                .onMessage(ModelChanged.class, this::onModelChanged)
                .onMessage(PostureChanged.class, this::onPostureChanged)
                .onMessage(SshChanged.class, this::onSshChanged)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessage(Writable.class, m -> told(m.channel(), subscriber -> subscriber.waiting = false))
                .build();
    }

    private Behavior<Command> onSubscribe(Subscribe subscribe) {
        if (!subscribe.channel().isClosed()) {
            Subscriber subscriber = subscribers.computeIfAbsent(subscribe.channel(), channel -> {
                Subscriber added = new Subscriber(channel, subscribe.session());
                put(bySession, added.session.apiSessionId(), added);
                put(byIdentity, added.session.identityId(), added);
                return added;
            });
            subscriber.everything = true;
            subscriber.states = true;
            subscriber.told = 0;
            subscriber.identityIndex = -1;
            push(subscriber);
        }
        return this;
    }

    private Behavior<Command> onUnsubscribe(Unsubscribe unsubscribe) {
        Subscriber gone = subscribers.remove(unsubscribe.channel());
        if (gone != null) {
            queue.remove(gone);
            take(bySession, gone.session.apiSessionId(), gone);
            take(byIdentity, gone.session.identityId(), gone);
        }
        return this;
    }

    private static <K> void put(Map<K, Set<Subscriber>> index, K key, Subscriber subscriber) {
        index.computeIfAbsent(key, _ -> new LinkedHashSet<>(2)).add(subscriber);
    }

    private static <K> void take(Map<K, Set<Subscriber>> index, K key, Subscriber subscriber) {
        index.computeIfPresent(key, (_, all) -> {
            all.remove(subscriber);
            return all.isEmpty() ? null : all;
        });
    }

    private Behavior<Command> onRequested(Requested message) {
        Subscription.Requested requested = message.subscription().take();
        if (requested.anew()) {
            onUnsubscribe(new Unsubscribe(message.channel()));
        }
        if (requested.subscribed() && requested.everything()) {
            return onSubscribe(new Subscribe(message.channel(), message.session()));
        }
        return requested.states() ? told(message.channel(), subscriber -> subscriber.states = true) : this;
    }

    private Behavior<Command> told(Channel channel, Consumer<Subscriber> change) {
        Subscriber subscriber = subscribers.get(channel);
        if (subscriber != null) {
            change.accept(subscriber);
            push(subscriber);
        }
        return this;
    }

    private Behavior<Command> onPostureChanged(PostureChanged changed) {
        changed.waiting().remove(changed.session());
        for (Subscriber subscriber : List.copyOf(bySession.getOrDefault(changed.session(), Set.of()))) {
            subscriber.states = true;
            push(subscriber);
        }
        return this;
    }

    private Behavior<Command> onModelChanged(ModelChanged changed) {
        if (subscribers.isEmpty()) {
            return this;
        }
        RouterDataModel.Change change = changed.change();
        Set<IdentityId> withOtherConfigs = Set.of();
        Collection<ServiceId> services = change.services();
        if (!change.configs().isEmpty()) {
            ServiceCatalog catalog = model.catalog();
            withOtherConfigs = catalog.identitiesWith(change.configs());
            services = new HashSet<>(services);
            services.addAll(catalog.servicesWith(change.configs()));
        }
        List<Subscriber> named = new ArrayList<>();
        List<Subscriber> others = new ArrayList<>();
        for (Subscriber subscriber : candidates(change)) {
            IdentityId identity = subscriber.session.identityId();
            boolean isNamed = change.touches(identity) || withOtherConfigs.contains(identity);
            if (isNamed || subscriber.changed.size() + services.size() > MAX_CHANGED) {
                subscriber.everything = true;
                subscriber.states = true;
            } else {
                subscriber.changed.addAll(services);
            }
            if (isNamed || !services.isEmpty()) {
                (isNamed ? named : others).add(subscriber);
            }
        }
        named.addAll(others);
        queue.add(named);
        return keepTicking();
    }

    /** Each first login changes its identity. A look at all subscribers for that would make a crowd's arrival quadratic. */
    private Collection<Subscriber> candidates(RouterDataModel.Change change) {
        boolean onlyOfIdentities = !change.everything()
                && change.services().isEmpty()
                && change.configs().isEmpty();
        if (!onlyOfIdentities || change.identities().size() >= subscribers.size()) {
            return subscribers.values();
        }
        List<Subscriber> named = new ArrayList<>();
        change.identities().forEach(identity -> named.addAll(byIdentity.getOrDefault(identity, Set.of())));
        return named;
    }

    /** A controller that lags must not take back the word of another one. After a restore, the model's index is lower too. */
    private Behavior<Command> onSshChanged(SshChanged changed) {
        if (changed.version().index() < ssh.index()
                && ssh.index() <= model.catalog().index()) {
            return this;
        }
        ssh = changed.version();
        queue.add(subscribers.values().stream()
                .filter(subscriber -> subscriber.wantsNotices)
                .toList());
        return keepTicking();
    }

    private Behavior<Command> onTick() {
        queue.tick();
        return keepTicking();
    }

    private Behavior<Command> keepTicking() {
        if (queue.isEmpty()) {
            timers.cancel(Tick.INSTANCE);
        } else if (!timers.isTimerActive(Tick.INSTANCE)) {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, PushQueue.TICK);
        }
        return this;
    }

    private boolean pushed(Subscriber subscriber) {
        long before = messagesSent;
        push(subscriber);
        return messagesSent > before;
    }

    /** Sends the pending messages as far as the channel accepts them. */
    private void push(Subscriber subscriber) {
        if (subscriber.waiting) {
            return;
        }
        forgetGone();
        IdentityId identity = subscriber.session.identityId();
        ServiceCatalog catalog = model.catalog();
        if (subscriber.wantsNotices && !noticed(subscriber, catalog)) {
            return;
        }
        Headers index =
                subscriber.wantsNotices && !catalog.isAheadOfControllers() ? withIndex(catalog.index()) : Headers.EMPTY;
        if (subscriber.everything || !subscriber.changed.isEmpty() && catalog.index() <= subscriber.index) {
            ServiceLists.Encoded everything = lists.of(catalog, identity);
            if (everything.hash() != subscriber.told) {
                if (!sent(subscriber, EdgeContentType.SERVICE_CHANGE_SET, index, everything.body(catalog.index()))) {
                    return;
                }
                subscriber.told = everything.hash();
                subscriber.index = catalog.index();
                subscriber.services = everything.services().clone();
            }
            subscriber.everything = false;
            subscriber.changed.clear();
        } else if (!subscriber.changed.isEmpty()) {
            ServiceChangeSet some = catalog.changed(
                    identity,
                    subscriber.changed,
                    numbers.among(subscriber.changed, subscriber.services),
                    subscriber.index);
            if (some.getServicesCount() > 0) {
                if (!sent(subscriber, EdgeContentType.SERVICE_CHANGE_SET, index, bytes(some))) {
                    return;
                }
                subscriber.told = 0;
                subscriber.index = some.getIndex();
                numbers.change(subscriber.services, some);
                subscriber.states = true;
            }
            subscriber.changed.clear();
        }
        if (subscriber.states && !subscriber.wantsNotices) {
            PostureStateChange states = catalog.states(identity, access.posture(subscriber.session))
                    .setSeq(subscriber.seq + 1)
                    .build();
            if (sent(subscriber, EdgeContentType.POSTURE_STATE_CHANGE, Headers.EMPTY, bytes(states))) {
                subscriber.seq++;
                subscriber.states = false;
            }
        }
    }

    /** Sends a notice if one is due. False if the channel is full. */
    @SuppressWarnings("ReferenceEquality") // Equal identities may differ in their attributes.
    private boolean noticed(Subscriber subscriber, ServiceCatalog catalog) {
        DataState.Identity identity = catalog.identity(subscriber.session.identityId());
        boolean changed = subscriber.identityIndex < 0 || identity != subscriber.identity;
        if (!changed && subscriber.sshDigest.equals(ssh.digest())) {
            return true;
        }
        long index = changed ? catalog.index() : subscriber.identityIndex;
        if (!sent(subscriber, EdgeContentType.NOTICE, withIndex(index), ByteString.fromString(ssh.digest()))) {
            return false;
        }
        subscriber.identity = identity;
        subscriber.identityIndex = index;
        subscriber.sshDigest = ssh.digest();
        return true;
    }

    private static Headers withIndex(long index) {
        return Headers.builder().uint64(EdgeHeader.MODEL_INDEX, index).build();
    }

    private void forgetGone() {
        if (numbers.size() >= forgetAt) {
            RoaringBitmap used = new RoaringBitmap();
            subscribers.values().forEach(subscriber -> used.or(subscriber.services));
            // The kept lists have numbers, too.
            lists.clear();
            numbers.keepOnly(used);
            forgetAt = Math.max(FEW, 2 * numbers.size());
        }
    }

    private static ByteString bytes(MessageLite body) {
        return ByteString.fromArrayUnsafe(body.toByteArray());
    }

    private boolean sent(Subscriber subscriber, int contentType, Headers headers, ByteString body) {
        Channel channel = subscriber.channel;
        if (channel.offer(LANE, Message.of(contentType, headers, body))) {
            messagesSent++;
            return true;
        }
        subscriber.waiting = true;
        ActorRef<Command> self = getContext().getSelf();
        channel.whenWritable(
                LANE, () -> self.tell(channel.isClosed() ? new Unsubscribe(channel) : new Writable(channel)));
        return false;
    }
}
