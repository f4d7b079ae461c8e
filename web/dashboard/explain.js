// The answer of `explain`, and the form that asks for it.
import { address, button, el, protection, state } from '../shared/dom.js';
import { MANAGEMENT, describe, hasStatus } from '../shared/http.js';
import { refreshNow } from '../shared/table.js';
import { get } from './api.js';

/** @typedef {{step: string, result: 'ok' | 'unknown' | 'failed', text: string, advice: string, commands: string[]}} Step */
/** @typedef {{displayName: string, result: Step['result'], obstacle?: Step}} Device */
/** @typedef {{kind: string, from: string, to: string, protection: string, seenBy: string}} Connection */

/** @type {Record<string, string>} */
const LOGIN_STEPS = { enrollment: 'Enrollment', login: 'Login', mfa: 'MFA' };

/** @type {Record<string, string>} */
const STEPS = {
  ...LOGIN_STEPS, 'address': 'Address', 'client': 'Client', 'web': 'Web', 'people': 'People',
  'dial-policy': 'Dial policy', 'posture': 'Posture', 'routers': 'Routers', 'bind-policy': 'Bind policy',
  'host': 'Host', 'path': 'Path', 'target': 'Target', 'verification': 'Verification', 'devices': 'Devices',
};

const RESULTS = /** @type {const} */ ({ ok: ['good', 'OK'], unknown: ['warn', 'Unknown'], failed: ['bad', 'Failed'] });

/** @type {(identity?: string, service?: string) => import('../shared/table.js').Part} */
export const question = (identity = '', service = '') => {
  const who = el('input', { required: '', value: identity, autocapitalize: 'none' });
  const what = el('input', { value: service, autocapitalize: 'none', placeholder: 'Empty to check only the login' });
  const element = el('form', { class: 'card bar question' },
    el('label', {}, 'Identity, person:NAME or group:NAME', who), el('label', {}, 'Service', what), el('button', { type: 'submit' }, 'Explain'));
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    location.hash = address('explain', { identity: who.value, service: what.value });
  });
  return { element };
};

/**
 * @param {Step} step
 * @param {import('../shared/dom.js').Child} name
 */
function row({ step, result, text, advice, commands }, name = STEPS[step] ?? step) {
  const detail = el('div', {}, el('p', {}, text));
  if (advice) detail.append(el('p', { class: 'muted' }, advice));
  if (commands.length > 0) detail.append(el('pre', {}, commands.map((command) => `ziti-pekko ${command}`).join('\n')));
  return el('li', {}, state(RESULTS[result][0], RESULTS[result][1]), el('b', {}, name), detail);
}

/** @param {Device[]} all */
function devices(all) {
  const rows = all.map(({ displayName, result, obstacle }) => row({ text: '', advice: '', commands: [], ...obstacle, step: '', result }, el('bdi', {}, displayName)));
  return all.length > 1 ? [el('ul', { 'class': 'steps', 'aria-label': 'Devices' }, ...rows)] : [];
}

/** @param {Connection[]} all */
function connections(all) {
  const head = el('tr', {}, ...['Connection', 'From', 'To', 'Protection', 'Seen by'].map((name) => el('th', { scope: 'col' }, name)));
  const rows = all.map((each) => el('tr', {},
    ...[each.kind, each.from, each.to, protection(each.protection), each.seenBy].map((cell) => el('td', {}, cell))));
  return all.length > 0 ? [el('div', { class: 'rows', tabindex: '0' }, el('table', { 'aria-label': 'Connections' }, el('thead', {}, head), el('tbody', {}, ...rows)))] : [];
}

/**
 * Asks once, not at each poll, because the last step opens a trial connection to the host.
 * @param {string} identity
 * @param {string} service empty to check only the login
 * @returns {import('../shared/table.js').Part}
 */
export function answer(identity, service) {
  const verdict = el('h2', { 'aria-live': 'polite' });
  const list = el('ol', { class: 'steps' });
  const perDevice = el('div', {});
  const way = el('div', {});
  let asked = false;

  async function refresh() {
    if (asked) return;
    asked = true;
    verdict.replaceChildren('Checking…');
    try {
      // The operation needs a service, but its first steps do not depend on it.
      /** @type {{displayName?: string, steps: Step[], devices?: Device[], connections: Connection[], path?: string}} */
      const all = await get(`${MANAGEMENT}/diagnosis/explain`, service ? { identity, service } : { identity, service: '-', trial: 'false' });
      const steps = all.steps.filter((each) => service || each.step in LOGIN_STEPS);
      const has = (/** @type {string} */ result) => steps.some((each) => each.result === result);
      const can = has('failed') ? 'cannot' : has('unknown') ? 'may not be able to' : 'can';
      const partly = steps.find((each) => each.result !== 'ok')?.step === 'devices';
      const [who, what] = [el('bdi', {}, all.displayName ?? identity), el('bdi', {}, service)];
      verdict.replaceChildren(...(partly ? [what, ' works on only some devices of ', who] : [who, ` ${can} ${service ? 'dial ' : 'log in'}`, what]));
      list.replaceChildren(...steps.map((each) => row(each)));
      perDevice.replaceChildren(...devices(service ? all.devices ?? [] : []));
      way.replaceChildren(...(service && all.path ? [el('p', {}, `Path: ${all.path}.`)] : []), ...connections(service ? all.connections : []));
    } catch (error) {
      if (hasStatus(error, 401)) throw error;
      verdict.replaceChildren(el('span', { class: 'error' }, describe(error)));
      list.replaceChildren();
      perDevice.replaceChildren();
      way.replaceChildren();
    }
  }

  const again = button('Check again', () => {
    asked = false;
    refreshNow();
  });
  return { element: el('section', { class: 'card' }, el('div', { class: 'bar' }, verdict, again), list, perDevice, way), refresh };
}
