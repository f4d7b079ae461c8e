// What several pages of the portal are made of.
import { button, el, update } from '../shared/dom.js';
import { Refused, describe } from '../shared/http.js';
import { begin, providers } from '../shared/sso.js';
import { refreshNow } from '../shared/table.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {{title: string, tab: string, parts: import('../shared/table.js').Part[]}} Page */

/**
 * A text that is never cut, and cannot change the direction of its neighbors.
 * @type {(text: string) => HTMLElement | string}
 */
export const whole = (text) => text && el('bdi', { class: 'whole' }, text);

/** @type {(text: string, href: string, spoken?: string) => HTMLAnchorElement} */
export const action = (text, href, spoken = text) => el('a', { 'class': 'action', href, 'aria-label': spoken }, text);

/** @type {<E extends HTMLElement>(element: E) => E} */
export const primary = (element) => {
  element.classList.add('primary');
  return element;
};

/** @type {(element: HTMLElement) => HTMLElement} */
export const danger = (element) => {
  element.classList.add('danger');
  return element;
};

/**
 * An address or a command, with its button.
 * @type {(text: string, shown?: Child) => HTMLElement}
 */
export function copyLine(text, shown = text) {
  const copied = el('span', { role: 'status' });
  return el('div', { class: 'copy' }, el('code', {}, shown), copied, button('Copy', () => void navigator.clipboard.writeText(text)
    .then(() => 'Copied', () => 'Select it instead').then((outcome) => update(copied, outcome)), `Copy ${text}`));
}

/**
 * @param {string[]} rows of '1' for each dark dot
 * @param {string} spoken
 */
export function qrCode(rows, spoken) {
  const [svg, path] = ['svg', 'path'].map((tag) => document.createElementNS('http://www.w3.org/2000/svg', tag));
  Object.entries({ 'class': 'qr', 'role': 'img', 'aria-label': spoken, 'viewBox': `0 0 ${rows.length} ${rows.length}`, 'shape-rendering': 'crispEdges' })
    .forEach(([name, value]) => svg.setAttribute(name, value));
  path.setAttribute('d', rows.flatMap((row, y) => [...row.matchAll(/1+/g)].map((run) => `M${run.index} ${y}h${run[0].length}v1h-${run[0].length}z`)).join(''));
  svg.append(path);
  return svg;
}

/** Only the built-in provider's people are asked to. The browser comes back to this page. */
async function logInAgain() {
  const own = (await providers()).find(({ sso }) => sso.authorizationEndpoint.startsWith('/'));
  if (own) await begin(own, 'portal', true);
}

/** Runs a page's changes one at a time, and tells how each ended. */
export function changes() {
  const done = el('p', { role: 'status', tabindex: '-1' });
  const failed = el('p', { class: 'error', role: 'alert' });
  // A disabled button would drop the keyboard's focus.
  let busy = false;

  /** @param {() => Promise<string>} change returns what to tell */
  async function run(change) {
    if (busy) return;
    busy = true;
    update(done);
    update(failed);
    try {
      update(done, await change());
      if (done.textContent) done.focus();
    } catch (error) {
      const again = button('Log in again', () => void logInAgain().catch((cause) => update(failed, describe(cause))));
      update(failed, describe(error), ...(error instanceof Refused && error.code === 'LOGIN_TOO_OLD' ? [' ', again] : []));
    }
    busy = false;
    refreshNow();
  }

  return {
    element: el('div', {}, done, failed),
    run,
    /** @type {(text: string, change: () => Promise<string>) => HTMLButtonElement} */
    button: (text, change) => button(text, () => void run(change)),
  };
}
