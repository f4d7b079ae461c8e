// The session and all requests. The token is in sessionStorage: it survives a reload, but not the tab.
import { MANAGEMENT, call } from '../shared/http.js';

/** @typedef {{token: string, name: string, timeoutSeconds: number, admin?: boolean}} Session */

const KEY = 'ziti-pekko-session';

/** @returns {Session | null} */
export const session = () => JSON.parse(sessionStorage.getItem(KEY) ?? 'null');

/** @type {(complete: Session) => void} */
export const keep = (complete) => sessionStorage.setItem(KEY, JSON.stringify(complete));

export const forget = () => sessionStorage.removeItem(KEY);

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
