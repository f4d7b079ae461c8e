// The cells that several tables share.
import { named } from '../shared/cells.js';
import { address, count, el, label, muted, state, time } from '../shared/dom.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {{online: boolean, at: string | null, since: string | null}} Contact */

/** @type {(page: 'service' | 'person' | 'identity', name: string, shown?: string) => HTMLElement} */
export const to = (page, name, shown = name) => el('a', { href: address(page, { name }) }, named(shown));

/** @type {(name: string) => HTMLElement} */
export const toRouter = (name) => el('a', { href: address('links', { router: name }) }, named(name));

/** @type {(names: Names, show: (name: string) => Child) => HTMLElement} */
const some = ({ first, total }, show) => el('span', { class: 'some' },
  ...first.map(show), ...(total === 0 ? [muted('–')] : total > first.length ? [muted(`+${count(total - first.length)}`)] : []));

/** @type {(names: Names) => HTMLElement} */
export const tags = (names) => some(names, (name) => named(name, 'tag'));

/** @type {(names: Names) => HTMLElement} */
export const addresses = (names) => some(names, (name) => named(name, 'address'));

/** @type {(problem: string, healthy: string) => HTMLElement} */
export const health = (problem, healthy) => (problem ? state('bad', label(problem)) : state('good', healthy));

/** @type {(text: string) => HTMLElement} */
export const presence = (text) => state(text === 'online' ? 'good' : text === 'offline' ? 'idle' : 'warn', label(text));

/** @param {Contact} last */
export function contact({ online, at, since }) {
  if (online) return 'Now';
  if (at) return time(at);
  return since ? el('span', { class: 'muted', title: 'The controller started then.' }, 'Not since ', time(since)) : muted('Never');
}
