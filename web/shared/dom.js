// Builds elements and formats values. A string always becomes a text node, so no name is ever read as HTML.

/** @typedef {Node | string} Child */

/**
 * Shows invisible characters by their number, because some of them reverse the text that follows. Line breaks stay, and so do
 * the joiners that Persian and emoji need.
 * @type {(text: string) => string}
 */
export const plain = (text) => text.replace(/(?!\r?\n|\t|\u200c|\u200d)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
  (found) => `[U+${found.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}]`);

/** @type {(child: Child) => Child} */
const visible = (child) => (typeof child === 'string' ? plain(child) : child);

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {Record<string, string>} attributes
 * @param {Child[]} children
 */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, name === 'title' ? plain(value) : value));
  element.append(...children.map(visible));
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
 * @type {(text: string, strong?: boolean) => HTMLElement}
 */
export const protection = (text, strong = /MLKEM/.test(text)) => el('span', { class: 'words' }, state(strong ? 'good' : 'idle', label(text)));

/**
 * Replaces the content only if it differs, so that polling disturbs neither selected text nor the keyboard's focus.
 * @param {HTMLElement} parent
 * @param {Child[]} children
 */
export function update(parent, ...children) {
  const next = /** @type {HTMLElement} */ (parent.cloneNode());
  next.append(...children.map(visible));
  if (!next.isEqualNode(parent)) {
    const controls = () => [.../** @type {NodeListOf<HTMLElement>} */ (parent.querySelectorAll('a[href], button[aria-label]'))];
    /** @type {(control?: HTMLElement) => unknown} */
    const key = (control) => control?.getAttribute('href') ?? control?.ariaLabel;
    const focused = key(controls().find((each) => each === document.activeElement));
    parent.replaceChildren(...next.childNodes);
    controls().find((each) => key(each) === focused)?.focus({ preventScroll: true });
  }
}

/** @type {(value: number) => string} */
export const count = (value) => value.toLocaleString('en');

/** @type {(millis: number | null) => string} */
export const latency = (millis) => (millis === null ? '–' : `${millis.toFixed(millis < 10 ? 1 : 0)} ms`);

/** @param {number} total */
export function bytes(total) {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, total)) / 3));
  const value = total / 1000 ** power;
  return `${value.toFixed(power > 0 && value < 10 ? 1 : 0)} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/** @type {(bytesPerSecond: number | null) => string} */
export const traffic = (bytesPerSecond) => (bytesPerSecond === null ? '–' : `${bytes(bytesPerSecond)}/s`);

/**
 * The local time, with the date unless it is today.
 * @param {string} iso
 * @param {boolean} [exact] with the seconds and the zone
 */
export function time(iso, exact) {
  const [at, now] = [new Date(iso), new Date()];
  return el('time', { datetime: iso, title: iso }, at.toLocaleString(undefined, {
    ...(at.getFullYear() !== now.getFullYear() && { year: 'numeric' }),
    ...(at.toDateString() !== now.toDateString() && { month: 'short', day: 'numeric' }),
    hour: 'numeric', minute: '2-digit', ...(exact && { second: '2-digit', timeZoneName: 'short' }),
  }));
}

/**
 * Turns the predicate of a problem, such as "is offline", into a label.
 * @param {string} text
 */
export function label(text) {
  const short = text.replace(/^(is|has) /, '');
  return short.charAt(0).toUpperCase() + short.slice(1);
}
