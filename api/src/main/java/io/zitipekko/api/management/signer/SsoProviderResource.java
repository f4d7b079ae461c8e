package io.zitipekko.api.management.signer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.login.external.Discovery;
import io.zitipekko.actors.controller.login.external.ExternalTokens;
import io.zitipekko.actors.controller.login.external.SsoClaims;
import io.zitipekko.actors.controller.login.external.SsoLogins;
import io.zitipekko.actors.controller.login.external.SsoRefusal;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.entity.SsoProviderBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.people.Accounts;
import io.zitipekko.actors.model.type.people.Apps;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.DefaultPassword;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.GroupPrefixes;
import io.zitipekko.actors.model.type.people.LocalGroups;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.ProviderUpgrade;
import io.zitipekko.actors.model.type.people.RevokedAccounts;
import io.zitipekko.actors.model.type.people.ScimTokens;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.api.entity.Symbols;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.RequestContext;
import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.api.http.answer.ApiErrors;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.http.caller.Access;
import io.zitipekko.api.management.entity.EntityResource;
import io.zitipekko.api.management.entity.Fields;
import io.zitipekko.api.management.entity.ManagementContext;
import io.zitipekko.api.management.entity.Reading;
import io.zitipekko.api.query.SymbolTable;
import io.zitipekko.bodies.SsoProviderBody;
import io.zitipekko.bodies.SsoProviderBodyBuilder;
import io.zitipekko.bodies.SsoTrial;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.text.SimilarNames;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * SSO providers, for administrators. POST and PATCH read the issuer's discovery document. No answer has the client secret.
 * OpenZiti has no such resource.
 */
public final class SsoProviderResource extends EntityResource<SsoProvider> {
    private static final String COLLECTION = "sso-providers";
    private static final SymbolTable<SsoProvider> SYMBOLS = Symbols.<SsoProvider>base()
            .string("name", SsoProvider::name)
            .string("issuer", SsoProvider::issuer)
            .build();

    public SsoProviderResource(ManagementContext context) {
        super(context, COLLECTION, _ -> Access.ADMIN, SsoProviders.TYPE, SYMBOLS, List.of());
    }

    @Override
    public void addTo(ApiRoutes.Builder routes) {
        addReadsTo(routes);
        routes.post(COLLECTION, Access.ADMIN, this::add)
                .post(
                        COLLECTION + "/trial",
                        Access.ADMIN,
                        request -> added(request).thenCompose(provider -> trial(provider, request)))
                .post(
                        COLLECTION + "/{id}/trial",
                        Access.ADMIN,
                        request -> trial(existing(context.model().view(), request), request))
                .patch(COLLECTION + "/{id}", Access.ADMIN, this::patch)
                .delete(COLLECTION + "/{id}", Access.ADMIN, this::remove);
    }

    @Override
    protected void describe(SsoProvider provider, ObjectNode out, Reading reading) {
        out.setAll(Bodies.json(body(provider, reading.view())));
    }

    private SsoProviderBody body(SsoProvider provider, ModelView view) {
        return SsoProviderBodyBuilder.builder()
                .entity(fields(provider))
                .name(provider.name())
                .preset(provider.preset().word())
                .issuer(provider.issuer())
                .accountPrompt(provider.accountPrompt())
                .clientId(provider.clientId())
                .hasClientSecret(provider.clientSecret() != null)
                .scopes(provider.scopes())
                .domains(provider.domains())
                .joinGroups(provider.joinGroups())
                .anyone(provider.anyone())
                .trustClaims(provider.trustClaims())
                .caution(sentences(
                        ClaimTrust.caution(provider),
                        SsoProviders.misspelling(provider),
                        LocalGroups.decisions(view, view.findAll(People.TYPE, People.BY_PROVIDER, provider.id()))
                                .map(what -> "Local groups alone decide " + what + "."),
                        SsoProviders.openToAll(view, provider),
                        DefaultPassword.notice(view, provider)))
                .groupsClaim(provider.groupsClaim())
                .groupPrefix(provider.groupPrefix())
                .heldBack(GroupPrefixes.heldBack(view, "").orElse(null))
                .adminGroup(provider.adminGroup())
                .loginPeriodSeconds(provider.loginPeriodSeconds())
                .deviceCodes(provider.deviceCodes())
                .boundOnly(provider.boundOnly())
                .allowsApps(provider.allowsApps())
                .appsVouched(true)
                .authPolicyId(provider.authPolicyId().value())
                .appDevices(Apps.count(view, provider))
                .people(people(provider, view))
                .revokedAccounts(RevokedAccounts.count(view, provider.issuer()))
                .build();
    }

    private static int people(SsoProvider provider, ModelView view) {
        return view.count(People.TYPE, People.BY_PROVIDER, provider.id().value());
    }

    /** Without what the discovery document says. */
    @Override
    protected SsoProvider read(Fields<SsoProvider> fields, String id, Instant now) {
        refuseFormerSwitches(fields);
        SsoProviderBody.Patch body = fields.as(SsoProviderBody.Patch.class);
        SsoProvider before = fields.before();
        String name = fields.required("name", body.name(), SsoProvider::name);
        String issuer = fields.required("issuer", body.issuer(), SsoProvider::issuer)
                .strip()
                .replaceFirst("/\\.well-known/openid-configuration$", "");
        Optional<String> product =
                fields.kept(body.preset(), old -> old.preset().word());
        Preset preset = Fields.oneOf("preset", product, SsoPresets.BY_NAME).orElse(Preset.GENERIC);
        String groupsClaim = fields.kept(body.groupsClaim(), old -> Objects.toString(old.groupsClaim(), ""))
                .orElse("");
        // Without a trusted router, any router could swap the keys of an app.
        boolean apps = body.allowsApps()
                .orElse(before == null ? context.model().view().count(TrustedRouters.TYPE) > 0 : before.allowsApps());
        boolean deviceCodes =
                fields.kept(body.deviceCodes(), SsoProvider::deviceCodes).orElse(false);
        String authPolicy = fields.kept(
                        body.authPolicyId(), old -> old.authPolicyId().value())
                .orElse(AuthPolicies.DEFAULT.value());
        SsoProvider provider = SsoProviderBuilder.builder()
                .id(new SsoProviderId(id))
                .meta(fields.meta(now))
                .name(name)
                .preset(preset)
                .issuer(issuer)
                .endpoints(before == null ? new SsoProvider.Endpoints("", "", "") : before.endpoints())
                .clientId(fields.required("clientId", body.clientId(), SsoProvider::clientId))
                .clientSecret(unlessBlank(fields.kept(body.clientSecret(), SsoProvider::clientSecret)))
                .scopes(fields.kept(body.scopes(), SsoProvider::scopes).orElse(List.of()))
                .domains(fields.kept(body.domains(), SsoProvider::domains).orElse(List.of()).stream()
                        .map(domain -> domain.strip().replaceFirst("^@", ""))
                        .toList())
                .joinGroups(
                        fields.kept(body.joinGroups(), SsoProvider::joinGroups).orElse(List.of()))
                .anyone(fields.kept(body.anyone(), SsoProvider::anyone).orElse(false))
                .trustClaims(fields.kept(body.trustClaims(), SsoProvider::trustClaims)
                        .orElse(false))
                .groupsClaim(groupsClaim.isBlank() ? null : groupsClaim)
                .groupPrefix(
                        before != null
                                ? before.groupPrefix()
                                : GroupPrefixes.ofNew(
                                        context.model().view(),
                                        name,
                                        issuer,
                                        body.replaces().filter(old -> !old.isBlank()),
                                        body.sameGroups()))
                .adminGroup(unlessBlank(fields.kept(body.adminGroup(), SsoProvider::adminGroup)))
                .loginPeriodSeconds(fields.kept(body.loginPeriodSeconds(), SsoProvider::loginPeriodSeconds)
                        .orElse(SsoProviders.USUAL_PERIOD.toSeconds()))
                .deviceCodes(deviceCodes)
                // Logins are bound again when the device codes go, for which they were not.
                .boundOnly(body.boundOnly()
                        .orElse(
                                before == null || before.deviceCodes() != deviceCodes
                                        ? !deviceCodes
                                        : before.boundOnly()))
                .appsForbidden(!apps)
                .authPolicyId(Fields.id("authPolicyId", authPolicy, AuthPolicyId::new))
                .build();
        SsoProviders.check(provider);
        // The writer refuses both for the built-in provider.
        if (provider.boundOnly() && provider.deviceCodes() && !provider.hasAccounts()) {
            throw ApiErrors.couldNotValidate(
                    "boundOnly",
                    "a login by device code cannot be bound: turn one of them off, as with --no-bound-only",
                    true);
        }
        if (before == null && !body.force().orElse(false)) {
            GroupPrefixes.checkNoOrganization(context.model().view(), provider.groupPrefix());
        }
        return ProviderUpgrade.chosen(before == null ? provider : DefaultPassword.remembering(provider, before));
    }

    /** Other unknown fields are ignored. Whoever sends one of these values counts on a protection being off. */
    private static void refuseFormerSwitches(Fields<SsoProvider> fields) {
        refuse(
                fields,
                "sharedTotp",
                false,
                "a TOTP app always belongs to its person. For somebody who has lost theirs, call DELETE people/ID/mfa");
        refuse(
                fields,
                "freshLogin",
                false,
                "a theft always ends its owner's logins at the provider. For somebody who cannot prove a fresh one, run 'sso approve'");
        refuse(
                fields,
                "keepLocalGroups",
                true,
                "a local group always ends with the provider's of its name. For lasting access, use a group that the provider does not have");
    }

    private static void refuse(Fields<SsoProvider> fields, String name, boolean unsafe, String reason) {
        if (fields.bool(name, _ -> !unsafe, !unsafe) == unsafe) {
            throw ApiErrors.couldNotValidate(name, "leave it out, because " + reason, unsafe);
        }
    }

    private static @Nullable String unlessBlank(Optional<String> text) {
        return text.filter(given -> !given.isBlank()).orElse(null);
    }

    /** The provider that this request would add, after the checks of the writer. */
    private CompletionStage<SsoProvider> added(RequestContext request) {
        SsoProvider given = read(
                Fields.create(SsoPresets.completed(request.jsonObject())),
                context.ids().next(),
                request.now());
        context.model()
                .view()
                .find(ExternalJwtSigners.TYPE, ExternalJwtSigners.BY_ISSUER, given.issuer())
                .ifPresent(signer -> {
                    throw ApiErrors.couldNotValidate(
                            "issuer",
                            "'" + signer.name() + "' already has this issuer: change or remove that first",
                            given.issuer());
                });
        if (given.hasAccounts()) {
            // A page resolves the address against its own, and the keys are the controllers'.
            return CompletableFuture.completedStage(given.withEndpoints(
                    new SsoProvider.Endpoints(Accounts.ISSUER, ApiSettings.ACCOUNTS + "/authorize", "")));
        }
        return discover(given).thenApply(discovery -> {
            SsoProvider provider = SsoPresets.ofNew(
                    context.model().view(),
                    discovered(given, discovery),
                    request.body(SsoProviderBody.Patch.class),
                    discovery);
            new Draft(context.model().view()).add(new Change.Put<>(SsoProviders.TYPE, provider, null));
            return provider;
        });
    }

    private CompletionStage<Discovery> discover(SsoProvider provider) {
        return context.externalTokens()
                .discover(provider.issuer())
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(
                        Cause.of(failure) instanceof IOException reason
                                ? ApiErrors.couldNotValidate("issuer", Cause.text(reason), provider.issuer())
                                : failure));
    }

    private static SsoProvider discovered(SsoProvider provider, Discovery discovery) {
        if (discovery.authorization().isEmpty() || discovery.token().isEmpty()) {
            throw ApiErrors.couldNotValidate(
                    "issuer",
                    "people cannot log in there: it has no authorization_endpoint and token_endpoint",
                    provider.issuer());
        }
        if (provider.deviceCodes() && discovery.deviceCodes().isEmpty()) {
            throw ApiErrors.couldNotValidate("deviceCodes", "the provider has no device_authorization_endpoint", true);
        }
        return provider.withEndpoints(new SsoProvider.Endpoints(
                discovery.keys(),
                discovery.authorization().get(),
                discovery.token().get()));
    }

    private CompletionStage<ApiResponse> add(RequestContext request) {
        return added(request).thenCompose(provider -> {
            List<Change> changes = new ArrayList<>(creation(provider, request));
            if (request.body(SsoProviderBody.Patch.class).replaces().isPresent()) {
                changes.addAll(GroupPrefixes.freeNames(context.model().view(), provider.groupPrefix()));
            }
            return context.writes().put(request.author(), changes).thenApply(_ -> created(provider));
        });
    }

    /** The rules can be changed while the provider is down. */
    private CompletionStage<ApiResponse> patch(RequestContext request) {
        ObjectNode body = request.jsonObject();
        ModelView view = context.model().view();
        SsoProvider stored = existing(view, request);
        // Also if it is unchanged: whoever names it again may mean a new group of that name.
        SsoProviderBody.Patch given = request.body(SsoProviderBody.Patch.class);
        Stream.concat(given.adminGroup().stream(), given.joinGroups().stream().flatMap(List::stream))
                .forEach(group -> SsoProviders.checkGroup(view, stored, group));
        return discover(stored)
                .handle((discovery, _) -> Optional.ofNullable(discovery))
                .thenCompose(discovery -> change(request, before -> {
                    // The discovery may have taken seconds, in which logins began and ended.
                    Instant now = context.api().clock().instant();
                    SsoProvider after =
                            read(Fields.patch(body, before), before.id().value(), now);
                    SsoProvider current = discovery
                            .map(found -> SsoPresets.withScopes(discovered(after, found), found))
                            .orElse(after);
                    return List.of(new Change.Put<>(
                            SsoProviders.TYPE,
                            ClaimTrust.changed(
                                    current, before, given.trustClaims().isPresent()),
                            before));
                }));
    }

    private CompletionStage<ApiResponse> remove(RequestContext request) {
        ModelView view = context.model().view();
        SsoProvider provider = existing(view, request);
        if (people(provider, view) > 0
                && request.parameter("withPeople").filter("true"::equals).isEmpty()) {
            throw ApiErrors.canNotBeDeleted("its people and their devices would be deleted too: add withPeople=true");
        }
        return delete(request);
    }

    /**
     * Answers with the settings, and with what a login with the body's {@code token} would find, or with what its {@code grant}
     * is redeemed for. Changes nothing.
     */
    private CompletionStage<ApiResponse> trial(SsoProvider provider, RequestContext request) {
        if (provider.hasAccounts()) {
            throw ApiErrors.couldNotValidate(
                    "preset",
                    "the built-in provider has no trial login: log in at the portal",
                    provider.preset().word());
        }
        SsoProviderBody settings = body(provider, context.model().view());
        SsoTrial.Request body = request.body(SsoTrial.Request.class);
        if (body.grant().isPresent()) {
            return context.externalTokens()
                    .redeem(provider, name -> body.grant().get().getOrDefault(name, ""))
                    .thenApply(answer -> ApiResponse.ok(new SsoTrial(settings, Optional.of(answer), Optional.empty())))
                    .exceptionally(failure -> {
                        throw ApiError.of(
                                "SSO_REFUSED",
                                400,
                                "the controller cannot reach the provider: " + Explanation.of(Cause.of(failure)));
                    });
        }
        String token = body.token().orElse("");
        if (token.isEmpty()) {
            return CompletableFuture.completedStage(
                    ApiResponse.ok(new SsoTrial(settings, Optional.empty(), Optional.empty())));
        }
        return context.externalTokens()
                .verify(token, provider.signer())
                .thenApply(verified -> ApiResponse.ok(new SsoTrial(
                        settings, Optional.empty(), Optional.of(login(provider, verified, request.now())))))
                .exceptionally(failure -> {
                    Throwable cause = Cause.of(failure);
                    throw cause instanceof SsoRefusal || cause instanceof InvalidTokenException
                            ? ApiError.of("SSO_REFUSED", 400, Cause.text(cause))
                            : new CompletionException(cause);
                });
    }

    private SsoTrial.Login login(SsoProvider provider, ExternalTokens.Verified token, Instant now) {
        SsoClaims claims = token.of(provider);
        try {
            claims.checkIssued(now);
            claims.checkDomain();
            List<String> groups =
                    claims.groups().orElse(List.of()).stream().distinct().toList();
            Optional<String> advice =
                    sentences(groupsAdvice(claims).or(() -> ignoredGroups(claims)), otherCase(provider, groups));
            // Any account may try a provider that is stored.
            if (context.model().view().get(SsoProviders.TYPE, provider.id()).isEmpty()) {
                ClaimTrust.unproven(provider, claims.sentGroups().orElse(List.of()))
                        .ifPresent(reason -> {
                            throw new SsoRefusal(reason);
                        });
            }
            SsoLogins.Verdict verdict = context.externalTokens().ssoLogins().trial(provider, token);
            ModelView view = context.model().view();
            List<String> keys = groups.stream()
                    .map(name -> GroupNames.atLogin(view, provider, name))
                    .toList();
            return new SsoTrial.Login(
                    claims.subject(),
                    claims.wantedName(),
                    groups,
                    keys,
                    List.copyOf(claims.names()),
                    // A misspelled group would admit nobody.
                    SsoProviders.namedGroups(provider)
                            .filter(group -> !groups.contains(group)
                                    && !keys.contains(GroupNames.inSettings(view, provider, group)))
                            .distinct()
                            .toList(),
                    verdict.refusal(),
                    verdict.administrator(),
                    sentences(advice, verdict.localRights().map(rights -> "This account is " + rights.text() + ".")));
        } catch (SsoRefusal e) {
            throw new SsoRefusal(
                    e.getMessage() + (String.valueOf(e.getMessage()).endsWith("?") ? "" : ".") + " These claims came: "
                            + claims.names().stream().map(PlainText::of).collect(Collectors.joining(", ")));
        }
    }

    @SafeVarargs
    private static Optional<String> sentences(Optional<String>... parts) {
        StringJoiner all = new StringJoiner(" ");
        for (Optional<String> part : parts) {
            part.ifPresent(all::add);
        }
        return Optional.of(all.toString()).filter(text -> !text.isEmpty());
    }

    /** A provider's pages may show a group in another case than its tokens do. */
    private static Optional<String> otherCase(SsoProvider provider, List<String> groups) {
        return SsoProviders.namedGroups(provider)
                .filter(named -> !groups.contains(named))
                .flatMap(named -> groups.stream()
                        .filter(named::equalsIgnoreCase)
                        .map(sent -> "The login has no group '" + PlainText.of(named) + "'"
                                + SimilarNames.question(List.of(PlainText.of(sent)))))
                .findFirst();
    }

    private static Optional<String> ignoredGroups(SsoClaims claims) {
        Set<String> ignored = new TreeSet<>(claims.sentGroups().orElse(List.of()));
        claims.groups().orElse(List.of()).forEach(ignored::remove);
        return Optional.of("These groups do not count, because any user could have made them: "
                        + PlainText.of(String.join(", ", ignored)) + ".")
                .filter(_ -> !ignored.isEmpty());
    }

    /** What an administrator needs to find a missing setting at the provider. */
    private Optional<String> groupsAdvice(SsoClaims claims) {
        SsoProvider provider = claims.provider();
        if (!claims.lacksGroups() || ScimTokens.provisions(context.model().view(), provider.id())) {
            return Optional.empty();
        }
        String advice = "it has no claim '" + provider.groupsClaim() + "': if this account is in a group, "
                + claims.groupsAdvice();
        if (provider.adminGroup() != null || !provider.joinGroups().isEmpty()) {
            throw new SsoRefusal("the rules name a group, but the login shows none, because " + advice);
        }
        return Optional.of("The login shows no group, because " + advice + ".");
    }
}
