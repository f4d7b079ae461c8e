// The lines that install the client from this controller.
import { button, el } from './dom.js';
import { management } from './http.js';

/**
 * By system: linux, macos, windows for its Command Prompt, or powershell. Each takes the place of the word ziti-pekko in a command.
 * @type {() => Promise<Record<string, string | undefined>>}
 */
export const installLines = async () => (await management('GET', 'downloads')).install;

/** @type {(line: string, text: string, ...others: HTMLElement[]) => HTMLElement[]} */
export function copyable(line, text, ...others) {
  const copied = el('span', { role: 'status' });
  const copy = button(text, () => void navigator.clipboard.writeText(line)
    .then(() => 'Copied.', () => 'The browser refuses: select the command instead.').then((outcome) => copied.replaceChildren(outcome)));
  return [el('pre', { class: 'token' }, line), el('div', { class: 'actions' }, copy, ...others, copied)];
}
