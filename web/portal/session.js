// The person's session, and all requests. The token is in sessionStorage, and the browser's other tabs share it.
import { call } from '../shared/http.js';
import { drop, offer, offered } from '../shared/locks.js';
import { PERSON, VISITOR } from '../shared/sso.js';

/** @typedef {Api.Me} Me */

const KEY = 'ziti-pekko-portal';

/** What the next page says about the last change. */
export const NEWS = 'ziti-pekko-news';

export const hasSession = () => sessionStorage.getItem(KEY) !== null && sessionStorage.getItem(PERSON) === localStorage.getItem(PERSON);

export const forget = () => drop(KEY);

/** Offers this tab's session to the others. Without one, it first takes that of another tab, and tells whether it has. */
export async function share() {
  const person = localStorage.getItem(PERSON);
  const prefix = `${KEY} ${person} `;
  const other = await offered(prefix);
  const found = !hasSession() && other;
  if (found) {
    sessionStorage.setItem(KEY, found);
    sessionStorage.setItem(PERSON, `${person}`);
  }
  if (hasSession()) offer(prefix, `${sessionStorage.getItem(KEY)}`);
  return Boolean(found);
}

/** @type {Caller<PortalRoutes>} */
export const send = (method, path, body, token = sessionStorage.getItem(KEY)) => call(method, `/portal/data/${path}`, undefined, body, { authorization: `Bearer ${token}` });

/** @type {(path: string, parameters: Record<string, string>) => Promise<Found<unknown>>} */
export const load = (path, parameters) => /** @type {Promise<Found<unknown>>} */ (send('GET', `${path}?${new URLSearchParams(parameters)}`));

/**
 * Takes the token of the same session after a TOTP code.
 * @param {string} token
 */
export async function upgrade(token) {
  forget();
  sessionStorage.setItem(KEY, token);
  await share();
}

/** @type {(idToken: string) => Promise<void>} */
export async function open(idToken) {
  const { token, person } = await send('POST', 'session', {}, idToken);
  sessionStorage.setItem(KEY, token);
  for (const storage of [sessionStorage, localStorage]) storage.setItem(PERSON, person);
  localStorage.setItem(VISITOR, person);
}
