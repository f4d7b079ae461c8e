// The page that a web app sends a browser to. It gives the browser its session, and opens the app as soon as the person may.
import { el, update } from '../shared/dom.js';
import { action } from './parts.js';
import { askForm } from './services.js';
import { send } from './session.js';

/** @typedef {import('./parts.js').Page} Page */
/** @typedef {Api.OwnAppsApp} App */

const OPENED = 'ziti-pekko-opened';
const MOST_ROUNDS = 3;
const ROUNDS_MILLIS = 15_000;

/** The gateway names the app in the query, so that a link's fragment survives. From here on, the page's own address has it all. */
export function adoptQuery() {
  const query = new URLSearchParams(location.search);
  const name = query.get('app');
  if (name) history.replaceState(null, '', `${location.pathname}#/app?${new URLSearchParams({ name, path: (query.get('path') ?? '/') + location.hash })}`);
}

/** A browser that keeps no cookies would go between the app and this page for ever. */
function goesInCircles() {
  /** @type {number[]} */
  const times = JSON.parse(sessionStorage.getItem(OPENED) ?? '[]').filter((/** @type {number} */ time) => time > Date.now() - ROUNDS_MILLIS);
  sessionStorage.setItem(OPENED, JSON.stringify([...times, Date.now()]));
  return times.length >= MOST_ROUNDS;
}

/** @type {(name: string, path: string) => Page} */
export function app(name, path) {
  const status = el('p', { role: 'status', tabindex: '-1' });
  const asking = el('div');
  let loggedIn = false;
  let over = false;
  let request = '';
  /** @type {ReturnType<typeof askForm> | undefined} */
  let form;

  /** @param {App} found */
  function enter({ url }) {
    over = true;
    if (goesInCircles()) return update(status, 'The web app does not keep your login. Allow cookies for it and for this page, and reload.');
    update(status, 'Opening the web app…');
    location.replace(url + (path.startsWith('/') ? path : '/'));
  }

  async function refresh() {
    if (over) return;
    // One tab at a time, so that all tabs get the same session, and one logout ends it.
    if (!loggedIn) await navigator.locks.request(OPENED, () => send('POST', `apps/${name}/login`, {}));
    loggedIn = true;
    /** @type {App} */
    const found = await send('GET', `apps/${name}`);
    if (over) return;
    asking.hidden = found.allowed || Boolean(found.request);
    if (found.allowed) return enter(found);
    request = found.request || request;
    if (found.request) return update(status, 'Your request waits for an approver. This page opens the web app once it is approved. ', action('See the request', `#${request}`));
    update(status, ...(request ? ['Your request was not approved. ', action('See why', `#${request}`)]
      : [el('bdi', {}, found.service), found.checked ? ' needs a device that passes posture checks, and a browser passes none.' : ' is not open to you now.']));
    if (!found.askable) return;
    form ??= askForm(found.askable, (id) => {
      request = id;
      status.focus();
    });
    if (!asking.hasChildNodes()) asking.append(...form.map((part) => part.element));
    await Promise.all(form.map((part) => part.refresh?.()));
  }
  return { title: 'Open a web app', tab: '', parts: [{ element: status, refresh, close: () => (over = true) }, { element: asking }] };
}
