// The login at an SSO provider: the authorization code flow with PKCE. The controller redeems the code.
import { MANAGEMENT, management } from './http.js';

/** @typedef {ResponseOf<ManagementRoutes, 'GET sso/providers'>[number]} Provider */

/** The issuer of the accounts on this server. */
export const BUILT_IN = 'urn:ziti-pekko:built-in';

const KEY = 'ziti-pekko-sso';
/** The open logins of all tabs. A link in a provider's e-mail finishes one in a new tab. */
const OPEN = 'ziti-pekko-logins';
const OPEN_MILLIS = 3_600_000;
const MOST_OPEN = 10;
/** The states of the logins that have worked. Back from the next page leads to the provider, which answers one of them again. */
const FINISHED = 'ziti-pekko-finished';
/** The accounts that the network has accepted last, by purpose and provider. It is empty once the person must choose. */
const ACCOUNTS = 'ziti-pekko-accounts';
/** Who has last logged in with this browser, also by submit.js; empty after a logout at the portal. */
export const VISITOR = 'ziti-pekko-visitor';
/** Who has logged in last at the portal in any tab; empty after a logout. A tab that shows a web app meanwhile must not bring its session back. */
export const PERSON = 'ziti-pekko-person';
const REDIRECT = `${location.origin}/dashboard/`;
/** A provider may keep a code valid for only a minute. */
const PATIENCE_MILLIS = 30_000;
const DOUBLE_CLICK_MILLIS = 500;
/** @type {(bytes: Uint8Array) => string} */
const base64url = (bytes) => btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

const random = () => base64url(crypto.getRandomValues(new Uint8Array(32)));

/** @type {() => Promise<Provider[]>} */
export const providers = () => management('GET', 'sso/providers');

const begun = () => JSON.parse(sessionStorage.getItem(KEY) ?? 'null');

/** @type {() => any[]} */
const stillOpen = () => JSON.parse(localStorage.getItem(OPEN) ?? '[]').filter((/** @type {{at: number}} */ login) => Date.now() - login.at < OPEN_MILLIS);

/** The login that the provider's answer belongs to, if this browser has begun it. */
const answered = () => [begun(), ...stillOpen()].find((login) => login?.state === new URLSearchParams(location.search).get('state'));

/** @type {() => string[]} */
const finished = () => JSON.parse(localStorage.getItem(FINISHED) ?? '[]');

/** @param {string} token */
function claimsOf(token) {
  const bytes = atob(token.split('.')[1].replaceAll('-', '+').replaceAll('_', '/'));
  return JSON.parse(new TextDecoder().decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))));
}

/** @type {() => Record<string, string | undefined>} */
const accounts = () => JSON.parse(localStorage.getItem(ACCOUNTS) || '{}');

/** Whether the provider has just sent the browser back with a new login. */
export const isAnswered = () => [new URLSearchParams(location.search).get('state')].some((state) => state && !finished().includes(state));

/** Lets the person choose an account at the next login. The provider would answer at once, with the one that the browser has. */
const chooseNext = () => localStorage.setItem(ACCOUNTS, '');

/** @param {string} path of a logout that takes the browser's cookie */
async function endSession(path) {
  const { ok, status } = await fetch(path, { method: 'POST', keepalive: true, headers: { 'content-type': 'application/json' }, body: '{}' });
  // A listener without the portal has no such session.
  if (!ok && status !== 404) throw new Error(`The server has answered ${status}. Try again.`);
}

/** Ends the browser's session at the built-in provider, if it has one, and lets the person choose an account next time. */
export function logOut() {
  chooseNext();
  return endSession('/accounts/logout');
}

/**
 * A browser is one person's, so this ends anybody else's sessions in the portal and in web apps.
 * @param {string} person who has just logged in at the dashboard
 */
export async function takeOver(person) {
  localStorage.setItem(VISITOR, person);
  if ([person.toLowerCase(), ''].includes((localStorage.getItem(PERSON) ?? '').toLowerCase())) return;
  localStorage.setItem(PERSON, '');
  await endSession('/portal/data/logout');
}

/** @type {(provider: Provider, account: string) => Record<string, string>} */
function accountParameters(provider, account) {
  // A provider that refuses an account may never send the browser back, so this tab's last login is then still open.
  if (Date.now() - begun()?.at > DOUBLE_CLICK_MILLIS || localStorage.getItem(ACCOUNTS) === '') return { prompt: provider.sso.accountPrompt };
  const hint = accounts()[account];
  return hint ? { login_hint: hint } : {};
}

/**
 * Leaves this page for the provider's.
 * @param {Provider} provider
 * @param {'administer' | 'portal' | 'trial'} purpose
 * @param {boolean} [afresh] whether the provider must ask for the person's credentials again
 */
export async function begin(provider, purpose, afresh = false) {
  // The form of LoginNonce.java, without a key. The token then counts only here, and only for this purpose.
  const nonce = `ziti1.${purpose}.${provider.network}..${random()}`;
  // By the state, the controller sends the answer on to the portal, and the built-in provider names the web app.
  const app = /^#\/app\?(?:.*&)?name=([a-z0-9-]+)/.exec(location.hash)?.[1] ?? '';
  const state = `${purpose === 'portal' ? `portal.${app}.` : ''}${random()}`;
  const login = { at: Date.now(), provider: provider.id, purpose, afresh, account: `${purpose} ${provider.id}`, state, nonce, verifier: random(), page: location.hash };
  const challenge = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(login.verifier));
  const url = new URL(provider.sso.authorizationEndpoint, location.origin);
  Object.entries({
    response_type: 'code',
    client_id: provider.clientId,
    redirect_uri: REDIRECT,
    scope: ['openid', ...(provider.scopes ?? [])].join(' '),
    state: login.state,
    nonce: login.nonce,
    code_challenge: base64url(new Uint8Array(challenge)),
    code_challenge_method: 'S256',
    ...(purpose === 'trial' ? { prompt: provider.sso.accountPrompt } : accountParameters(provider, login.account)),
    ...(provider.sso.maxAge && { max_age: String(provider.sso.maxAge) }),
    // Some providers know only one of the two. A shorter age could pass during the login, which would then begin again.
    ...(afresh && { prompt: 'login', max_age: '60' }),
  }).forEach(([name, value]) => url.searchParams.set(name, value));
  sessionStorage.setItem(KEY, JSON.stringify(login));
  localStorage.setItem(OPEN, JSON.stringify([login, ...stillOpen()].slice(0, MOST_OPEN)));
  location.assign(url);
}

/**
 * A controller that answers 429 has not used the code. The pauses differ, so that a crowd does not return together.
 * @type {(provider: string, body: URLSearchParams) => Promise<Response>}
 */
async function redeem(provider, body) {
  const end = performance.now() + PATIENCE_MILLIS;
  for (;;) {
    const response = await fetch(`${MANAGEMENT}/sso/providers/${encodeURIComponent(provider)}/token`, { method: 'POST', body });
    if (response.status !== 429 || performance.now() > end) return response;
    await new Promise((resolve) => setTimeout(resolve, 500 + Math.random() * 2000));
  }
}

/**
 * Finishes the login, if the provider has just sent the browser back.
 * @param {(idToken: string) => Promise<void>} present fails unless the network accepts the token
 * @returns {Promise<boolean>} whether there was a login to finish
 */
export async function finish(present) {
  const answer = new URLSearchParams(location.search);
  if (!answer.has('state')) return false;
  const login = answered();
  sessionStorage.removeItem(KEY);
  localStorage.setItem(OPEN, JSON.stringify(stillOpen().filter((other) => other.state !== login?.state)));
  history.replaceState(null, '', location.pathname + (login?.page ?? ''));
  if (finished().includes(`${answer.get('state')}`)) return false;
  try {
    const { token, again } = await idToken(login, answer);
    // Only once, because a provider may ignore it. The network's refusal then says what to do.
    const provider = again && !login.afresh && login.purpose !== 'trial' && (await providers()).find(({ id }) => id === login.provider);
    if (provider) {
      await begin(provider, login.purpose, true);
      // The browser leaves this page, which must not begin another login meanwhile.
      return await new Promise(() => {});
    }
    const claims = claimsOf(token);
    // An account's cookie is another person's than a company's login.
    if (claims.iss !== BUILT_IN && login.purpose !== 'trial') await endSession('/accounts/logout');
    await present(token);
    localStorage.setItem(FINISHED, JSON.stringify([login.state, ...finished()].slice(0, MOST_OPEN)));
    localStorage.setItem(ACCOUNTS, JSON.stringify({ ...accounts(), [login.account]: claims.preferred_username ?? claims.email }));
    return true;
  } catch (error) {
    chooseNext();
    throw error;
  }
}

/** @type {(login: Record<string, string> | undefined, answer: URLSearchParams) => Promise<{token: string, again: boolean}>} */
async function idToken(login, answer) {
  if (!login) throw new Error('That login did not start in this browser, or is over. Try again.');
  const code = answer.get('code');
  if (!code) throw new Error(`The provider refused the login: ${answer.get('error_description') ?? answer.get('error')}`);
  const response = await redeem(login.provider, new URLSearchParams({ code, code_verifier: login.verifier, redirect_uri: REDIRECT }));
  const tokens = await response.json().catch(() => ({}));
  if (!tokens.id_token) throw new Error(`The login failed: ${tokens.error_description ?? response.statusText}`);
  if (claimsOf(tokens.id_token).nonce !== login.nonce) throw new Error('The provider’s token belongs to another login. Try again.');
  return { token: tokens.id_token, again: tokens.login_again === true };
}
