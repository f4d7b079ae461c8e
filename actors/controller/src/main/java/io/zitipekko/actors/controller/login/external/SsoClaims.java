package io.zitipekko.actors.controller.login.external;

import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.SsoProduct;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads a verified ID token, and believes only what its provider vouches for. Refuses with {@link SsoRefusal}. Pure.
 *
 * @param userInfo gives the names, the address and the groups that the token lacks; empty if nobody has asked it
 */
public record SsoClaims(SsoProvider provider, JWTClaimsSet claims, Optional<JWTClaimsSet> userInfo) {
    /** An older token may come from a log file or a browser's history. Entra dates its tokens five minutes back. */
    static final Duration FRESH = Duration.ofMinutes(10);

    /** How far two clocks may differ. */
    static final Duration SKEW = Duration.ofMinutes(5);

    SsoClaims(SsoProvider provider, JWTClaimsSet claims) {
        this(provider, claims, Optional.empty());
    }

    /** Checks that the token was issued for this client, and just now. */
    public void checkIssued(Instant now) {
        // Other clients of the same provider can get tokens that list ours as a further audience.
        Optional<String> party = text("azp");
        if (party.isPresent()
                ? !party.get().equals(provider.clientId())
                : claims.getAudience().size() > 1) {
            throw new SsoRefusal("the token was issued to another client (expected: " + provider.clientId() + ")");
        }
        if (claims.getIssueTime() == null) {
            throw new SsoRefusal("the token has no iat");
        }
        if (issuedAt().isBefore(now.minus(FRESH)) || issuedAt().isAfter(now.plus(SKEW))) {
            throw new SsoRefusal("the token was issued at " + issuedAt() + ", and the controller's time is "
                    + now.truncatedTo(ChronoUnit.SECONDS) + " (expected: at most " + FRESH.toMinutes()
                    + " minutes before that, or " + SKEW.toMinutes() + " after): log in again, or check both clocks");
        }
    }

    Optional<String> nonce() {
        return text("nonce");
    }

    /** Entra's UserInfo has neither groups nor a verified address. */
    boolean wantsUserInfo() {
        return provider.preset() != Preset.ENTRA && (!hasAddress() || lacksGroups());
    }

    /** Whether access depends on a claim that the token lacks. */
    boolean needsUserInfo(boolean provisioned) {
        return (!provisioned && lacksGroups()) || (!provider.domains().isEmpty() && !hasAddress());
    }

    private boolean hasAddress() {
        return ClaimSelector.has(claims, "email") && ClaimSelector.has(claims, verifiedClaim());
    }

    /** Whether logins set groups, and this one has no claim for them. */
    public boolean lacksGroups() {
        String claim = provider.groupsClaim();
        return claim != null && !ClaimSelector.has(source(claim), claim);
    }

    /** The token, unless it lacks the claim. */
    private JWTClaimsSet source(String claim) {
        return ClaimSelector.has(claims, claim) ? claims : userInfo.orElse(claims);
    }

    /** The names of the claims that came. */
    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>(claims.toJSONObject().keySet());
        userInfo.ifPresent(more -> names.addAll(more.toJSONObject().keySet()));
        return names;
    }

    Instant issuedAt() {
        return claims.getIssueTime().toInstant();
    }

    /** When the person last proved themselves to the provider; empty if the token does not say, or cannot be right. */
    Optional<Instant> authTime(Instant now) {
        return claims.getClaim("auth_time") instanceof Number seconds
                        && seconds.longValue() > 0
                        && seconds.longValue() <= now.plus(SKEW).getEpochSecond()
                ? Optional.of(Instant.ofEpochSecond(seconds.longValue()))
                : Optional.empty();
    }

    public String subject() {
        return text(provider.subjectClaim())
                .orElseThrow(() -> new SsoRefusal("the token has no claim '" + provider.subjectClaim()
                        + "': an administrator must add the scope 'profile'"));
    }

    /** Entra never sends {@code email_verified}, and a tenant's administrator can set any address. */
    private String verifiedClaim() {
        return provider.preset() == Preset.ENTRA ? "xms_edov" : "email_verified";
    }

    /** Empty unless it is verified. Some providers send the flag as a string. */
    public Optional<String> email() {
        return claimedEmail().filter(_ -> !ClaimTrust.isLimited(provider));
    }

    /** The address that the provider calls verified, even if its user may have chosen it. */
    private Optional<String> claimedEmail() {
        // A flag counts only for the address beside it.
        JWTClaimsSet flagged = hasAddress() ? claims : userInfo.orElse(claims);
        return ClaimSelector.text(flagged, "email")
                .or(() -> text("email"))
                .filter(_ -> String.valueOf(flagged.getClaim(verifiedClaim())).matches("(?i)true|1"));
    }

    /** The name of a new person. Only a verified address may look like one, because administrators grant access by it. */
    public String wantedName() {
        return email().or(this::userName).orElseGet(() -> withoutDomain(subject()));
    }

    /** The account's present name, which its user may have chosen. */
    Optional<String> userName() {
        return profile("preferred_username")
                .or(() -> profile("email").filter(_ -> email().isEmpty()))
                .map(SsoClaims::withoutDomain);
    }

    private static String withoutDomain(String name) {
        return name.replaceFirst("(?s)@.*", "");
    }

    Optional<String> displayName() {
        return profile("name");
    }

    /** Those that count, by the provider's names; empty if logins leave groups alone. */
    public Optional<List<String>> groups() {
        return sentGroups().map(names -> ClaimTrust.believed(provider, names));
    }

    /** Also those that a user may have made. */
    public Optional<List<String>> sentGroups() {
        String claim = provider.groupsClaim();
        if (claim == null) {
            return Optional.empty();
        }
        if (lacksGroups()) {
            checkInNoGroup(claim);
        }
        List<String> names = ClaimSelector.names(source(claim), claim)
                .orElseThrow(() -> new SsoRefusal("the token's claim '" + claim + "' is not a list of strings"));
        return Optional.of(names.stream().flatMap(this::spellings).toList());
    }

    private Stream<String> spellings(String group) {
        return switch (provider.preset()) {
            // Its mapper sends paths by default.
            case KEYCLOAK -> Stream.of(group.replaceFirst("^/(?=.)", ""));
            // Without the scope groups_name it sends only NAME@DOMAIN, and all its groups have one domain.
            case KANIDM ->
                Stream.of(group, group.replaceFirst("(?<=.)@[^@]*$", "")).distinct();
            default -> Stream.of(group);
        };
    }

    /** Providers omit an empty claim (OpenID Connect Core, section 5.3.2), but also one that they give elsewhere. */
    private void checkInNoGroup(String claim) {
        String elsewhere = "/_claim_names/" + claim;
        if (ClaimSelector.has(claims, "hasgroups") || ClaimSelector.has(source(elsewhere), elsewhere)) {
            throw new SsoRefusal(
                    "you are in more groups than fit into a token: an administrator must let Entra send only"
                            + " the groups that are assigned to the application, or set up SCIM");
        }
        // Without even this claim, the provider keeps such claims for UserInfo.
        if (userInfo.isEmpty() && provider.preset() != Preset.ENTRA && !ClaimSelector.has(claims, verifiedClaim())) {
            throw new SsoRefusal("the token has no claim '" + claim + "'" + notAsked());
        }
    }

    private static String notAsked() {
        return ", and came without the provider's UserInfo: log in again with ziti-pekko, or"
                + " ask an administrator to put the claim into ID tokens";
    }

    /** What an administrator must do at the provider to get the claim for groups. */
    public String groupsAdvice() {
        return SsoProduct.of(provider.preset()).groups().advice();
    }

    /** Checks the rule on domains. */
    public void checkDomain() {
        if (provider.domains().isEmpty()) {
            return;
        }
        String domain = domain().orElseThrow(() -> provider.preset() == Preset.GOOGLE
                ? new SsoRefusal("this Google account belongs to no Workspace: use your work account")
                : unverified());
        if (!provider.admitsDomain(domain)) {
            throw new SsoRefusal(
                    "the domain '" + PlainText.of(domain) + "' may not join this network: use your work account");
        }
    }

    /**
     * Anybody can make a Google account with a company's address, but only the Workspace's own have {@code hd}. Where users choose
     * their address, it only narrows what their groups allow.
     */
    Optional<String> domain() {
        return provider.preset() == Preset.GOOGLE
                ? text("hd")
                : claimedEmail()
                        .filter(address -> address.matches("[^@]+@[^@]+"))
                        .map(address -> address.replaceFirst("[^@]+@", ""));
    }

    private SsoRefusal unverified() {
        if (userInfo.isEmpty() && provider.preset() != Preset.ENTRA && !hasAddress()) {
            return new SsoRefusal(problemOfAddress() + notAsked());
        }
        return new SsoRefusal(Reason.advising(
                problemOfAddress(),
                ": " + SsoProduct.of(provider.preset()).addresses().advice()));
    }

    private String problemOfAddress() {
        return profile("email")
                .map(address -> "the e-mail address '" + PlainText.of(address)
                        + "' is not verified (expected: the claim '" + verifiedClaim() + "' is true)")
                .orElse("the login has no e-mail address");
    }

    private Optional<String> profile(String claim) {
        return ClaimSelector.text(source(claim), claim);
    }

    private Optional<String> text(String claim) {
        return ClaimSelector.text(claims, claim);
    }
}
