// The session and all requests. The token is in sessionStorage, and the browser's other tabs share it.
import { MANAGEMENT, call, management } from '../shared/http.js';
import { drop, offer, offered } from '../shared/locks.js';

/** @typedef {{token: string, name: string, timeoutSeconds: number, admin?: boolean, password?: boolean, visitor?: string | null}} Session */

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
function query(path, parameters) {
  const pairs = Object.entries(parameters).flatMap(([name, values]) => [values].flat().map((value) => [name, value]));
  return call('GET', `${path}?${new URLSearchParams(pairs)}`, session()?.token);
}

/** @type {<P extends string>(path: P, parameters: Record<string, string | string[]>) => Promise<ResponseOf<ManagementRoutes, `GET ${P}`>>} */
export const get = (path, parameters) => query(`${MANAGEMENT}/${path}`, parameters);

/** @type {Caller<ManagementRoutes>} */
export const manage = (method, path, body) => management(method, path, body, session()?.token);

/** @type {<N extends string>(name: N, parameters: Record<string, string | string[]>) => Promise<ResponseOf<DashboardRoutes, N>>} */
export const data = (name, parameters) => query(`/dashboard/data/${name}`, parameters);

/**
 * What a request to the management API would do. It changes nothing.
 * @type {(request: {method: string, path: string, body?: unknown}) => Promise<Api.Preview>}
 */
export const dryRun = (request) => call('POST', '/dashboard/data/preview', session()?.token, request);

/** @type {(token: string) => Promise<void>} */
export const end = (token) => call('DELETE', `${MANAGEMENT}/current-api-session`, token);
