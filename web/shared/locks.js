// Lets a new tab find a session that another tab has in its sessionStorage. Each tab holds a Web Lock with the session in its name.
// Only this origin can list those, they work while a tab is frozen, and they end with their tab. So neither a cookie nor localStorage has it.

/**
 * The sessions that have ended here. Another tab may not have noticed yet.
 * @type {Set<string | null>}
 */
const ended = new Set();
let release = () => {};
let resume = () => {};

// A page that the browser keeps for its Back button would go on offering a session that its tab may drop meanwhile.
addEventListener('pagehide', () => release());
addEventListener('pageshow', ({ persisted }) => persisted && resume());

/** @param {string} key in sessionStorage */
export function drop(key) {
  ended.add(sessionStorage.getItem(key));
  sessionStorage.removeItem(key);
  release();
}

/** @type {(prefix: string, session: string) => void} */
export function offer(prefix, session) {
  release();
  resume = () => void (Object.values(sessionStorage).includes(session) && offer(prefix, session));
  const released = new Promise((resolve) => (release = () => resolve(null)));
  void navigator.locks.request(prefix + session, { mode: 'shared' }, () => released);
}

/** @type {(prefix: string) => Promise<string | undefined>} */
export async function offered(prefix) {
  const { held = [] } = await navigator.locks.query();
  return held.flatMap(({ name }) => (name?.startsWith(prefix) ? [name.slice(prefix.length)] : [])).find((session) => !ended.has(session));
}
