// An SSO provider's page, its trial login, and the forms of `sso add`, `sso update` and `sso remove`.
import { named } from '../shared/cells.js';
import { button, count, el, link, update } from '../shared/dom.js';
import { describe } from '../shared/http.js';
import { copyable } from '../shared/install.js';
import { BUILT_IN, begin, finish, providers } from '../shared/sso.js';
import { terms } from '../shared/table.js';
import { data, manage, session } from './api.js';
import { card, check, inside } from './cards.js';
import { Mistake, actions, change, command, entries, field, input, list, onDemand, p } from './form.js';
import { item, own } from './preview.js';
import { findProvider, scim } from './scim.js';

/** @typedef {import('./form.js').Page} Page */
/** @typedef {Api.SettingsProvider} Provider */

const FORGE = 'Anybody can sign up there, so name groups as ORG:TEAM, and no domain.';

/** @type {Record<string, [product: string, issuer: string, setup: string]>} */
const PRESETS = {
  generic: ['Another OIDC provider', 'https://login.example.com', 'Let it send the claims groups, email and email_verified.'],
  google: ['Google Workspace', 'https://accounts.google.com', 'Create a client of the type Web application, and enter its secret below. Google sends no groups.'],
  entra: ['Microsoft Entra', 'https://login.microsoftonline.com/TENANT_ID/v2.0', 'Use the platform Mobile and desktop, and add a groups claim. Domains need the optional claims email and xms_edov.'],
  okta: ['Okta', 'https://ORG.okta.com', 'Create a native application, assign people to it, and add a groups claim filter.'],
  keycloak: ['Keycloak', 'https://login.example.com/realms/REALM', 'Turn client authentication off, and add a Group Membership mapper with the claim name groups.'],
  authentik: ['Authentik', 'https://login.example.com/application/o/APP/', 'Choose a signing key. Let people join by group, because it does not verify addresses.'],
  gitea: ['Gitea', 'https://git.example.com', FORGE],
  forgejo: ['Forgejo', 'https://git.example.com', FORGE],
  gitlab: ['GitLab', 'https://gitlab.example.com', 'Give it the scopes openid, email and profile. Anybody can sign up there, so name groups as GROUP/SUBGROUP, and no domain.'],
  zitadel: ['Zitadel', 'https://login.example.com', 'Turn on “Return user roles during authentication”, formerly “Assert Roles on Authentication”. Anybody can sign up there, so name roles as groups, and no domain.'],
  dex: ['Dex', 'https://login.example.com/dex', 'Limit each connector to your own organization.'],
  authelia: ['Authelia', 'https://login.example.com', 'Give it the scopes openid, email, profile and groups.'],
  'pocket-id': ['Pocket ID', 'https://login.example.com', 'Allow the client’s user groups, because a new client admits nobody. Let people join by group, unless you have turned on e-mail verification.'],
  kanidm: ['Kanidm', 'https://login.example.com/oauth2/openid/CLIENT', 'Map the scopes openid, email, profile and groups_name.'],
};

/** @param {Pick<Provider, 'domains' | 'joinGroups'> & {issuer?: string}} provider */
export function rule({ domains, joinGroups, issuer }) {
  if (issuer === BUILT_IN) return 'People with an account on this server';
  const parts = [domains.length > 0 && `with an address at ${domains.join(' or ')}`, joinGroups.length > 0 && `in the group ${joinGroups.join(' or ')}`].filter(Boolean);
  return parts.length > 0 ? `People ${parts.join(' and ')}` : 'Anyone who can log in there';
}

/** A login returns to the address at which it began. Without a public name, that may be any controller's. */
async function loginPages() {
  const { url } = await manage('GET', 'public-url');
  /** @type {{apiAddresses: Record<string, {url: string}[]>}[]} */
  const controllers = url ? [] : await manage('GET', 'controllers?limit=500');
  const origins = url ? [url] : controllers.flatMap((each) => each.apiAddresses['edge-client'] ?? []).map((each) => new URL(each.url).origin);
  return [...new Set([...origins, location.origin])].map((each) => `${each}/dashboard/`);
}

/** The last is that of `up`. */
const redirectUris = async () => el('div', {}, ...[...await loginPages(), 'http://localhost:20314/auth/callback'].map((uri) => {
  const row = el('div', { class: 'uri' }, ...copyable(uri, 'Copy'));
  row.querySelector('button')?.setAttribute('aria-label', `Copy ${uri}`);
  return row;
}));

/** @type {Promise<HTMLElement[]> | undefined} what the provider has just answered, until its page shows it */
let trial;

/** @param {Api.SsoTrialLogin} login */
const tried = (login) => [
  login.refusal ? item('bad', 'The login works, but this account may not join: ', own(login.refusal), '.') : item('good', own(login.name), ` may join${login.administrator ? ', and is an administrator' : ''}.`),
  item('idle', 'Groups: ', own(login.groups.join(', ') || 'none')),
  item('idle', 'Claims: ', own(login.claims.join(', '))),
  ...(login.advice ? [item('warn', login.advice)] : []),
  ...login.missingGroups.map((group) => item('warn', 'This login did not show the group ', own(group), '. Check its spelling.')),
];

/** Takes the provider's answer, if it has just sent an administrator back. The address is then that of the provider's page. */
export function finishTrial() {
  if (!new URLSearchParams(location.search).has('state')) return;
  /** @type {HTMLElement[]} */
  let found = [];
  trial = finish(async (token) => {
    const { id } = await findProvider(new URLSearchParams(location.hash.split('?')[1]).get('name') ?? '');
    const { login } = await manage('POST', `sso-providers/${encodeURIComponent(id)}/trial`, { token });
    found = login ? tried(login) : [];
  }).then(() => found, (error) => [item('bad', describe(error))]);
}

/** @type {(name: string) => Page} */
export function oneProvider(name) {
  const [top, uris, outcome] = [el('div', { class: 'about' }), el('div'), el('ul', { 'aria-live': 'polite' })];
  void trial?.then((items) => outcome.replaceChildren(...items));
  trial = undefined;
  const start = button('Try a login', () => void providers()
    .then((all) => Promise.all(all.filter((each) => each.name === name).map((each) => begin(each, 'trial'))))
    .catch((error) => outcome.replaceChildren(item('bad', describe(error)))));

  /** @type {import('../shared/table.js').Column<Provider>[]} */
  const columns = [['Issuer', (row) => row.issuer], ['Who may join', rule], ['Admin group', (row) => (row.adminGroup ? named(row.adminGroup, 'tag') : 'None')], ['People', (row) => count(row.people)]];

  async function refresh() {
    const provider = await findProvider(name);
    update(top, actions(['Change', 'edit-provider', { name }], ['Remove', 'remove-provider', { name }]), el('dl', { class: 'card facts' }, ...terms(columns, provider)));
    // The built-in provider has no client to register, no trial login and no SCIM.
    for (const part of ofCompany) part.element.hidden = provider.issuer === BUILT_IN;
    if (!uris.firstChild) update(uris, await redirectUris());
  }

  const trying = card('Trial login', start, inside(el('p', { class: 'muted' }, 'Log in with any account, to see what the provider sends and whether that person may join. Nothing is stored.'), outcome));
  const ofCompany = [
    { element: card('Redirect URIs', '', inside(el('p', { class: 'muted' }, 'The client at the provider needs these. Give each network a client of its own.'), uris)) },
    ...(session()?.admin ? [{ element: trying }, scim(name)] : []),
  ];
  return { title: name, kind: 'Provider', tab: 'settings', parts: [{ element: top, refresh }, ...ofCompany] };
}

/** @type {(existing: string) => Page} */
export function editProvider(existing) {
  const preset = el('select', { name: 'preset' }, ...Object.entries(PRESETS).map(([value, [product]]) => el('option', { value }, product)));
  const [name, issuer, clientId] = ['name', 'issuer', 'clientId'].map((key) => input(key, { required: '' }));
  const [secret, adminGroup] = [input('clientSecret', { type: 'password', autocomplete: 'new-password' }), input('adminGroup')];
  const hours = input('loginPeriodSeconds', { type: 'number', min: '0', step: 'any', value: '168', required: '' });
  const [domains, joinGroups] = [list('domains'), list('joinGroups')];
  const [anyone, apps, boundOnly, trustClaims] = ['anyone', 'allowsApps', 'boundOnly', 'trustClaims'].map((key) => input(key, { type: 'checkbox' }));
  const sameGroups = el('select', { name: 'sameGroups' }, el('option', { value: '' }), el('option', { value: 'true' }, 'Are the same groups: it is our company’s provider'),
    el('option', { value: 'false' }, 'Are kept apart: it is a partner’s provider'));
  const [setup, uris] = [el('p', { class: 'note' }), el('div')];
  const values = () => ({
    clientId: clientId.value.trim(), clientSecret: secret.value.trim(), domains: entries(domains), joinGroups: joinGroups.value.split('\n').map((line) => line.trim()).filter(Boolean), anyone: anyone.checked,
    adminGroup: adminGroup.value.trim(), loginPeriodSeconds: Math.round(Number(hours.value) * 3600), allowsApps: apps.checked, boundOnly: boundOnly.checked,
    trustClaims: trustClaims.checked,
  });
  /** @type {Record<string, unknown>} */
  let before = {};
  let id = '';

  function choose() {
    const [, example, advice] = PRESETS[preset.value];
    issuer.placeholder = example;
    if (preset.value === 'google' || issuer.value === PRESETS.google[1]) issuer.value = preset.value === 'google' ? example : '';
    update(setup, `Register a client at the provider, with the redirect URIs below. ${advice}`);
  }
  preset.addEventListener('change', choose);

  async function load() {
    if (existing) {
      id = encodeURIComponent((await findProvider(existing)).id);
      const stored = await manage('GET', `sso-providers/${id}`);
      [clientId.value, adminGroup.value, hours.value] = [stored.clientId, stored.adminGroup ?? '', `${stored.loginPeriodSeconds / 3600}`];
      [domains.value, joinGroups.value] = [stored.domains.join('\n'), stored.joinGroups.join('\n')];
      [anyone.checked, apps.checked, boundOnly.checked] = [stored.anyone, stored.allowsApps, stored.boundOnly];
      trustClaims.checked = stored.trustClaims;
      for (const part of fields) part.hidden = stored.issuer === BUILT_IN && !part.contains(hours) && !part.contains(apps);
    } else {
      name.value = (await data('providers', {})).length === 0 ? 'company' : '';
      boundOnly.checked = true;
      apps.checked = (await manage('GET', 'trusted-routers')).routers.length > 0;
      choose();
      update(uris, await redirectUris());
    }
    before = values();
  }

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const all = values();
    const edited = Object.entries(all).filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(before[key]));
    if (existing && edited.length === 0) throw new Error('You have changed nothing.');
    if (all.anyone === (all.domains.length + all.joinGroups.length > 0)) throw new Mistake([['domains', 'Say who may join: give domains or groups, or else allow anyone.']]);
    /** @type {Partial<typeof all>} */
    const given = Object.fromEntries(edited);
    const ruled = Boolean(given.domains ?? given.joinGroups) || 'anyone' in given;
    const fresh = { name: name.value.trim(), issuer: issuer.value.trim(), ...(sameGroups.value && { sameGroups: sameGroups.value === 'true' }), ...(preset.value !== 'generic' && { preset: /** @type {Api.SsoProviderPreset} */ (preset.value) }) };
    const body = { ...(!existing && fresh), ...given, ...(ruled && { domains: all.domains, joinGroups: all.joinGroups, anyone: all.anyone }) };
    const about = existing ? [] : await manage('POST', 'sso-providers/trial', body).then(({ caution }) => [p('The provider answers. You can try a login once it is added.'), ...(caution ? [p(caution)] : []), ...(all.adminGroup ? [p('The members of ', own(all.adminGroup), ' will be administrators.')] : [])]);
    const options = {
      ...(!existing && { 'issuer': fresh.issuer, 'preset': fresh.preset, 'same-groups': fresh.sameGroups, 'no-same-groups': fresh.sameGroups === false, 'no-trial': true }),
      'client-id': given.clientId, 'client-secret-file': given.clientSecret && 'FILE', 'domain': (ruled && all.domains.join(',')) || undefined, 'group': ruled && all.joinGroups, 'anyone': ruled && all.anyone,
      'admin-group': given.adminGroup, 'login-period': given.loginPeriodSeconds === undefined ? undefined : `${given.loginPeriodSeconds}s`,
      'apps': given.allowsApps, 'no-apps': given.allowsApps === false, 'bound-only': given.boundOnly, 'no-bound-only': given.boundOnly === false,
      'trust-claims': given.trustClaims, 'no-trust-claims': given.trustClaims === false,
    };
    return {
      setting: !existing,
      about: [
        ...(ruled ? [p(`Who may join: ${rule(all)}.`, existing ? ' Everybody else is logged out.' : '')] : []),
        ...(existing && given.loginPeriodSeconds ? [p(`A login will last ${hours.value} hours from its start. Devices with an older one lose their connections.`)] : []),
        ...(existing && (given.clientId ?? given.clientSecret) ? [p('Logins will use the new client ID or secret. Try one afterwards, while you are still logged in.')] : []),
        ...about,
      ],
      command: command('sso', [existing ? 'update' : 'add', existing || fresh.name], options),
      verb: existing ? 'Apply' : 'Add',
      make: (send) => (existing ? send('PATCH', `sso-providers/${id}`, body) : send('POST', 'sso-providers', body)).then(async () => {
        const { caution } = existing && (ruled || given.adminGroup || 'trustClaims' in given) ? await manage('GET', `sso-providers/${id}`) : {};
        return [p('It is saved. ', link('Open the provider, and try a login', 'provider', { name: existing || fresh.name })), ...(caution ? [p(caution)] : [])];
      }),
    };
  }

  const fields = [
    ...(existing ? [] : [field('Product', preset), el('div', {}, setup, uris), field('Name', name, 'The login button shows it.'), field('Issuer', issuer)]),
    field('Client ID', clientId),
    field('Client secret', secret, existing ? 'It is never shown. Leave this empty to keep it.' : 'Only if the client has one. It is never shown again.'),
    field('Domains that may join', domains, 'Such as example.com, one on each line.'),
    field('Groups that may join', joinGroups, 'As the provider names them, one on each line. With domains, both must hold.'),
    check('Instead, anyone who can log in at the provider may join.', anyone),
    ...(existing ? [] : [onDemand(field('Its groups and ours of the same name', sameGroups))]),
    field('Admin group', adminGroup, 'Optional. Its members administer this network.'),
    check('Believe all addresses and groups of Gitea, Forgejo, GitLab or Zitadel. Sign-up is closed there, and users can neither change their address nor create groups.', trustClaims),
    field('Hours that a login lasts', hours),
    check('Allow OpenZiti’s tunnelers, for Macs, PCs and phones.', apps),
    check('Accept only logins that were made for this network. OpenZiti’s tunnelers must then join from the portal.', boundOnly),
  ];
  return { title: existing || 'Add a provider', kind: existing && 'Change a provider', tab: 'settings', parts: [change(fields, prepare, load)] };
}

/** @type {(name: string) => Page} */
export const removeProvider = (name) => ({
  title: name, kind: 'Remove a provider', tab: 'settings', parts: [change([], async () => {
    const { id, people } = await findProvider(name);
    return {
      about: [p(people === 0 ? 'Nobody has joined through it.' : `${count(people)} ${people === 1 ? 'person is' : 'people are'} deleted, with their devices. Whoever returns is a new person, but a revoked account stays revoked.`)],
      command: command('sso', ['remove', name], { 'with-people': people > 0 }),
      verb: 'Remove',
      make: (send) => send('DELETE', `sso-providers/${encodeURIComponent(id)}?withPeople=${people > 0}`).then(() => [p('It is removed. ', link('Settings', 'settings'))]),
    };
  })],
});
