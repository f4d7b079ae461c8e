// The cells that several tables share.
import { lines, named } from '../shared/cells.js';
import { address, count, el, label, muted, state, time } from '../shared/dom.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {Api.PeopleTablesContact} Contact */

/** @type {(page: 'service' | 'person' | 'group' | 'machine' | 'identity', name: string, shown?: string) => HTMLElement} */
export const to = (page, name, shown = name) => el('a', { href: address(page, { name }) }, named(shown));

/** @type {(name: string) => HTMLElement} */
export const toRouter = (name) => el('a', { href: address('links', { router: name }) }, named(name));

/** @type {(names: Names, show: (name: string) => Child) => HTMLElement} */
const some = ({ first, total }, show) => el('span', { class: 'some' },
  ...first.map(show), ...(total === 0 ? [muted('–')] : total > first.length ? [muted(`+${count(total - first.length)}`)] : []));

/** @type {(names: Names) => HTMLElement} */
export const tags = (names) => some(names, (name) => named(name, 'tag'));

/**
 * A role, which begins with '#', has no page.
 * @type {(page: 'service' | 'group', names: Names) => HTMLElement}
 */
export const linked = (page, names) => some(names, (name) => (name.startsWith('#') ? named(name, 'tag') : el('a', { class: 'tag', href: address(page, { name }) }, named(name))));

/**
 * The roles of a policy, as whom they stand for.
 * @type {(names: Names) => HTMLElement}
 */
export const whom = (names) => some(names, (role) => named(role === '#all' ? 'Everybody' : role.replace(/^(@|person:)/, '').replace(/^group:/, 'group '), 'tag'));

/** @type {(names: Names) => HTMLElement} */
export const addresses = (names) => some(names, (name) => named(name, 'address'));

/** @type {(problem: string, healthy: string) => HTMLElement} */
export const health = (problem, healthy) => (problem ? state('bad', label(problem)) : state('good', healthy));

/**
 * Begins a problem with a capital, and gives it local times.
 * @type {(problem: string) => string}
 */
export const sentence = (problem) =>
  (problem.charAt(0).toUpperCase() + problem.slice(1))
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, (iso) => time(iso).textContent ?? iso);

/**
 * A host that is online proves nothing about the server behind it, so only a recent connection is good.
 * @param {{problem: string, workedAt: string | null, open: number}} status
 * @param {boolean} [whole] with the evidence
 */
export function working({ problem, workedAt, open }, whole) {
  if (problem) return state('bad', sentence(`it ${problem}`));
  if (workedAt) return lines(state('good', 'Accepts connections'), whole ? el('span', {}, 'Last at ', time(workedAt)) : '');
  return open > 0 ? state('good', 'In use') : lines(state('idle', 'Hosted, not used lately'), whole ? 'This controller has seen no recent connection to it.' : '');
}

/** @type {(text: string) => HTMLElement} */
export const presence = (text) => state(text === 'online' ? 'good' : text === 'offline' ? 'idle' : 'warn', label(text));

/** @type {(row: {state: string, devices: number}) => HTMLElement} */
export const ownersPresence = (row) => (row.state === 'offline' && row.devices === 0 ? state('idle', 'No device') : presence(row.state));

/** @param {Contact} last */
export function contact({ online, at, since }) {
  if (online) return 'Now';
  if (at) return time(at);
  return since ? el('span', { class: 'muted', title: 'The controller started then.' }, 'Not since ', time(since)) : muted('Never');
}
