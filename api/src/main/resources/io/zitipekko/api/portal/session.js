// The person's session, and all requests. The token is in sessionStorage: it survives a reload, but not the tab.
import { Refused, call, describe } from '../dashboard/api.js';

/** @typedef {{name: string, approver: boolean, joined: boolean, url: string, signer: string, apps: boolean}} Me */

const KEY = 'ziti-pekko-portal';

export const hasSession = () => sessionStorage.getItem(KEY) !== null;

export const forget = () => sessionStorage.removeItem(KEY);

/** @type {(method: string, path: string, body?: object, token?: string | null) => Promise<any>} */
export const send = (method, path, body, token = sessionStorage.getItem(KEY)) => call(method, `/portal/data/${path}`, undefined, body, { authorization: `Bearer ${token}` });

/** @type {(path: string, parameters: Record<string, string>) => Promise<any>} */
export const load = (path, parameters) => send('GET', `${path}?${new URLSearchParams(parameters)}`);

/** @type {(idToken: string) => Promise<void>} */
export const open = async (idToken) => sessionStorage.setItem(KEY, (await send('POST', 'session', {}, idToken)).token);

/**
 * Without the status, which tells these readers nothing.
 * @type {(error: unknown) => string}
 */
export const reason = (error) => (error instanceof Refused ? `${error.reason.charAt(0).toUpperCase()}${error.reason.slice(1)}` : describe(error));
