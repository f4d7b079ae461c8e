// The cells that the tables of both pages use.
import { el } from './dom.js';

/** @typedef {import('./dom.js').Child} Child */

/**
 * A name. A long one is cut after two lines, and is whole in its tooltip. It cannot change the direction of the text around it.
 * @type {(text: string, kind?: string) => HTMLElement}
 */
export const named = (text, kind = '') => el('bdi', { class: `name ${kind}`, ...(text.length > 36 && { title: text }) }, text);

/**
 * A cell with further, smaller lines. Empty ones are left out.
 * @type {(first: Child, ...notes: Child[]) => HTMLElement}
 */
export const lines = (first, ...notes) => el('div', {}, first, ...notes.filter(Boolean).map((note) => el('div', { class: 'note' }, note)));
