// The session and all requests. The token is in sessionStorage, and the browser's other tabs share it.
import { MANAGEMENT, call } from '../shared/http.js';
import { drop, offer, offered } from '../shared/locks.js';

/** @typedef {{token: string, name: string, timeoutSeconds: number, admin?: boolean, password?: boolean}} Session */

const KEY = 'ziti-pekko-session';

/** @returns {Session | null} */
export const session = () => JSON.parse(sessionStorage.getItem(KEY) ?? 'null');

/** @type {(complete: Session) => void} */
export function keep(complete) {
  sessionStorage.setItem(KEY, JSON.stringify(complete));
  offer(`${KEY} `, JSON.stringify(complete));
}

export const forget = () => drop(KEY);

/** Offers this tab's session to the others, or else takes theirs. Tells whether this tab has one then. */
export async function share() {
  const other = await offered(`${KEY} `);
  const found = session() ?? JSON.parse(other ?? 'null');
  if (found) keep(found);
  return Boolean(found);
}

/** @type {(path: string, parameters: Record<string, string | string[]>) => Promise<any>} */
export function get(path, parameters) {
  const pairs = Object.entries(parameters).flatMap(([name, values]) => [values].flat().map((value) => [name, value]));
  return call('GET', `${path}?${new URLSearchParams(pairs)}`, session()?.token);
}

/** @type {(method: string, path: string, body?: object) => Promise<any>} */
export const manage = (method, path, body) => call(method, `${MANAGEMENT}/${path}`, session()?.token, body);

/** @type {(name: string, parameters: Record<string, string | string[]>) => Promise<any>} */
export const data = (name, parameters) => get(`/dashboard/data/${name}`, parameters);

/** @type {(token: string) => Promise<void>} */
export const end = (token) => call('DELETE', `${MANAGEMENT}/current-api-session`, token);
