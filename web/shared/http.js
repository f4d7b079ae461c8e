// Requests to the controller, and their errors.
import { inWords } from './reasons.js';

export const MANAGEMENT = '/edge/management/v1';
/** A plan may take 50 s. */
const TIMEOUT_MILLIS = 60_000;

/** How old the state was that the controller has last answered from. */
export const shown = { ageSeconds: 0 };

/** An answer with an error status. */
export class Refused extends Error {
  /**
   * @param {number} status
   * @param {string} reason
   * @param {string} [field] of the request, if the reason is about one
   * @param {string} [code] one of Reason.java
   */
  constructor(status, reason, field, code) {
    super(`${reason.charAt(0).toUpperCase()}${reason.slice(1)}`);
    this.status = status;
    this.reason = reason;
    this.field = field;
    this.code = code;
  }
}

/** @type {(error: unknown, ...statuses: number[]) => boolean} */
export const hasStatus = (error, ...statuses) => error instanceof Refused && statuses.includes(error.status);

/** @type {(error: unknown) => string} */
export const describe = (error) => (error instanceof Error ? error.message : String(error));

/**
 * @param {string} method
 * @param {string} path
 * @param {string | undefined} token
 * @param {unknown} [body]
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>} the answer's `data`. Pages call a function that gives it the type of its route
 */
export async function call(method, path, token, body, headers) {
  const response = await fetch(path, {
    method,
    headers: {
      ...headers,
      ...(token && { 'zt-session': token }),
      ...(body ? { 'content-type': 'application/json' } : {}),
    },
    body: JSON.stringify(body),
    cache: 'no-store',
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  }).catch((cause) => {
    throw new Error('The server does not answer.', { cause });
  });
  if (!response.ok) {
    // A proxy's error page is not JSON.
    const { error } = await response.json().catch(() => ({}));
    const reason =
      error?.cause?.reason ??
      error?.cause?.message ??
      error?.message ??
      `the server answered with status ${response.status}`;
    throw new Refused(response.status, inWords(reason, error?.reason), error?.cause?.field, error?.reason?.code);
  }
  if (response.headers.has('age')) shown.ageSeconds = Number(response.headers.get('age'));
  return (await response.json()).data;
}

/** @type {Caller<ManagementRoutes>} */
export const management = (method, path, body, token) =>
  call(method, `${MANAGEMENT}/${path}`, token ?? undefined, body);
