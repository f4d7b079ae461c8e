// Builds elements and formats values. A string always becomes a text node, so no name is ever read as HTML.

/** @typedef {Node | string} Child */

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Record<string, string>} attributes
 * @param {Child[]} children
 */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
}

/** @type {(text: string, onClick: () => void, spoken?: string) => HTMLButtonElement} */
export const button = (text, onClick, spoken = text) => {
  const element = el('button', { 'type': 'button', 'aria-label': spoken }, text);
  element.addEventListener('click', onClick);
  return element;
};

/** @type {(page: string, parameters?: Record<string, string>) => string} */
export const address = (page, parameters) => `#/${page}${parameters ? `?${new URLSearchParams(parameters)}` : ''}`;

/** @type {(text: string, page: string, parameters?: Record<string, string>) => HTMLAnchorElement} */
export const link = (text, page, parameters) => el('a', { href: address(page, parameters) }, text);

/** @type {(tone: 'good' | 'warn' | 'bad' | 'idle' | 'controller', text: string) => HTMLElement} */
export const state = (tone, text) => el('span', { class: `state ${tone}` }, text);

/** @type {(text: string) => HTMLElement} */
export const muted = (text) => el('span', { class: 'muted' }, text);

/**
 * Marks a post-quantum key exchange and verified ends as good.
 * @type {(text: string) => HTMLElement}
 */
export const protection = (text) => el('span', { class: 'words' }, state(/MLKEM|^verif/.test(text) ? 'good' : 'idle', label(text)));

/**
 * Replaces the content only if it differs, so that polling disturbs neither selected text nor the keyboard's focus.
 * @param {HTMLElement} parent
 * @param {Child[]} children
 */
export function update(parent, ...children) {
  const next = /** @type {HTMLElement} */ (parent.cloneNode());
  next.append(...children);
  if (!next.isEqualNode(parent)) {
    const focused = [...parent.querySelectorAll('a')].find((each) => each === document.activeElement);
    parent.replaceChildren(...next.childNodes);
    [...parent.querySelectorAll('a')].find((each) => each.href === focused?.href)?.focus({ preventScroll: true });
  }
}

/** @type {(value: number) => string} */
export const count = (value) => value.toLocaleString('en');

/** @type {(millis: number | null) => string} */
export const latency = (millis) => (millis === null ? '–' : `${millis.toFixed(millis < 10 ? 1 : 0)} ms`);

/** @param {number | null} bytesPerSecond */
export function traffic(bytesPerSecond) {
  if (bytesPerSecond === null) return '–';
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, bytesPerSecond)) / 3));
  const value = bytesPerSecond / 1000 ** power;
  return `${value.toFixed(power > 0 && value < 10 ? 1 : 0)} ${['B', 'kB', 'MB', 'GB'][power]}/s`;
}

/**
 * The local time, with the date unless it is today.
 * @param {string} iso
 */
export function time(iso) {
  const at = new Date(iso);
  const today = at.toDateString() === new Date().toDateString();
  return el('time', { datetime: iso, title: iso }, today ? at.toLocaleTimeString() : at.toLocaleString());
}

/**
 * Turns the predicate of a problem, such as "is offline", into a label.
 * @param {string} text
 */
export function label(text) {
  const short = text.replace(/^(is|has) (?!lagged)/, '');
  return short.charAt(0).toUpperCase() + short.slice(1);
}
