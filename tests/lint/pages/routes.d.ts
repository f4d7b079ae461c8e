// The response and the request body of each route that a page calls. The types in Api are generated from the controller's records.

/** One page of a table. */
type Found<R> = { total: number; offset: number; rows: R[] };

/** The response of a route that is not listed is unknown, so no field of it can be read. */
type ResponseOf<Routes, Key> = Key extends keyof Routes
  ? Routes[Key] extends [infer R, ...unknown[]]
    ? R
    : unknown
  : unknown;

/** A route that is not listed takes no body. */
type BodyOf<Routes, Key> = Key extends keyof Routes ? (Routes[Key] extends [unknown, infer B] ? B : never) : never;

/** Calls a route of this list by its method and path. */
type Caller<Routes> = <M extends string, P extends string>(
  method: M,
  path: P,
  body?: BodyOf<Routes, `${M} ${P}`>,
  token?: string | null,
) => Promise<ResponseOf<Routes, `${M} ${P}`>>;

type Empty = Record<string, never>;

/** Below /dashboard/data. A table names the type of its rows in its columns. */
interface DashboardRoutes {
  access: [Api.AccessExportPage];
  activity: [Api.ActivityPageRows];
  backups: [Api.SettingsBackups];
  choices: [Found<Api.ChoicesChoice>];
  counts: [Api.OverviewCounts];
  destinations: [Api.DestinationTablesBusiest];
  find: [Found<Api.FinderHit>];
  gaps: [Api.Gaps];
  identity: [Api.PeopleTablesIdentityRow];
  login: [Api.SettingsLoginPage];
  lookup: [Api.Lookup];
  map: [Api.Overview];
  person: [Api.PeopleTablesPersonRow];
  providers: [Api.SettingsProvider[]];
  requests: [Found<Api.RequestRow>];
  service: [Api.TablesServiceRow];
  steps: [Api.FirstSteps];
  timeline: [Api.Timeline];
  warnings: [Api.Warning[]];
  [route: `requests/${string}`]: [Api.RequestRow];
}

/** Below /portal/data. */
interface PortalRoutes {
  'GET me': [Api.Me];
  'POST session': [Api.Opened, Empty];
  'POST logout': [unknown, Empty];
  'POST totp/setup': [Api.OwnTotpSetup, Empty];
  'POST totp': [Api.OwnTotpPassed, Api.OwnTotpCode];
  'POST ssh-keys': [Api.SshKey, Api.SshKeyCreate];
  'POST requests': [Api.Changed, Api.AccessRequestCreate];
  'POST devices': [Api.OwnDevicesInvitation, Api.OwnDevicesNaming];
  [route: `GET askable/${string}`]: [Api.OwnServicesAsking];
  [route: `GET apps/${string}`]: [Api.OwnAppsApp];
  [route: `POST apps/${string}/login`]: [unknown, Empty];
  [route: `GET requests/${string}`]: [Api.OwnRequestsOpened];
  [route: `POST requests/${string}`]: [Api.Changed, Api.Decision];
  [route: `GET devices/${string}`]: [Api.OwnDevicesRow];
  [route: `GET connections/${string}`]: [Api.OwnConnectionsReached];
  [route: `POST devices/${string}/renew`]: [Api.Changed, Empty];
  [route: `POST devices/${string}/name`]: [Api.Changed, Api.OwnDevicesNaming];
}

/** Below /edge/management/v1. */
interface ManagementRoutes {
  'GET company': [Api.Company];
  'PUT company': [Api.Company, Api.Company];
  'GET diagnosis/explain': [Api.Explanation];
  'GET history': [Api.HistoryPage];
  'GET history/period': [Api.HistoryPeriod];
  'PUT history/period': [Api.HistoryPeriod, Api.HistoryPeriodChange];
  'GET network/proposal': [Api.Proposal];
  'GET network/exposed': [Api.ExposedServiceOptions];
  'POST network/plan': [Api.Plan, Api.PlanRequest];
  'POST network/apply': [Api.Plan, Api.PlanRequest];
  'GET webhooks': [Api.Webhook[]];
  'POST webhooks': [Api.WebhookCreated, Api.WebhookCreate];
  'POST grants': [Api.NewGrant, Api.GrantCreate];
  'POST people/account': [Api.PersonAccountAnswer, Api.PersonAccountRequest];
  'POST people/invite': [Api.Invitation, Api.InvitationRequest];
  'GET public-url': [Api.PublicUrl];
  'GET direct-paths': [Api.DirectPaths];
  'GET trusted-routers': [Api.TrustedRouters];
  'GET unconfirmed-restores': [Api.Restore[]];
  [route: `POST unconfirmed-restores/${string}/confirm`]: [unknown, Empty];
  'GET downloads': [Api.Downloads];
  'GET sso/providers': [(Required<Api.PublicSigner> & { network: string })[]];
  'GET controllers?limit=500': [Api.Controller[]];
  'GET current-identity': [Api.Identity];
  'GET current-identity/authenticators': [Api.Authenticator[]];
  'GET identities': [Api.Identity[]];
  'POST identities': [Api.Created, Api.IdentityCreate];
  'GET enrollments': [Api.Enrollment[]];
  'POST enrollments': [Api.Created, Api.EnrollmentCreate];
  'POST sso-providers': [Api.Created, Api.SsoProviderPatch];
  'POST sso-providers/trial': [Api.SsoTrial, Api.SsoProviderPatch];
  'POST people/approve': [Api.PeopleSummaryApproved, Api.Who];
  'POST people/revoke': [Api.PeopleSummaryRevoked, Api.Who];
  'POST people/undo-revocation': [Api.PeopleSummaryRestored, Api.RestorationOfPeople];
  [route: `GET people/${string}`]: [Api.Person];
  [route: `PATCH people/${string}`]: [unknown, Api.PersonPatch];
  [route: `POST grants/${string}/extend`]: [Api.Grant, Api.GrantExtension];
  [route: `POST access-requests/${string}`]: [Api.AccessRequest, Api.Decision];
  [route: `POST webhooks/${string}/test`]: [Api.WebhookTest, Empty];
  [route: `GET sso-providers/${string}/scim`]: [Api.SsoProvider & Api.Scim];
  [route: `PUT sso-providers/${string}/scim`]: [Api.Scim, Empty];
  [route: `GET sso-providers/${string}`]: [Api.SsoProvider];
  [route: `PATCH sso-providers/${string}`]: [unknown, Api.SsoProviderPatch];
  [route: `POST sso-providers/${string}/trial`]: [Api.SsoTrial, Api.SsoTrialRequest];
  [route: `GET enrollments/${string}`]: [Api.Enrollment];
  [route: `POST enrollments/${string}/refresh`]: [Api.Created, Api.Expiry];
  [route: `GET identities/${string}`]: [Api.Identity];
  [route: `GET identities/${string}/authenticators`]: [Api.Identity & Api.Authenticator[]];
  [route: `PATCH identities/${string}`]: [unknown, Api.IdentityPatch];
  [route: `POST identities/${string}/revoke`]: [Api.IdentitySummaryRevoked, Empty];
  [route: `POST identities/${string}/undo-revocation`]: [Api.IdentitySummaryRestored, Api.Restoration];
  [route: `PATCH current-identity/authenticators/${string}`]: [unknown, { currentPassword: string; password: string }];
}
