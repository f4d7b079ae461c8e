// The answer of `explain`, and the form that asks for it.
import { address, button, el, protection, state } from '../shared/dom.js';
import { Refused, describe, hasStatus } from '../shared/http.js';
import { refreshNow } from '../shared/table.js';
import { sentence, told } from './advice.js';
import { get, session } from './api.js';
import { Mistake, actions, field, showErrors } from './form.js';
import { picker } from './picker.js';

/** @typedef {Api.ExplanationStep} Step */
/** @typedef {Api.ExplanationDevice} Device */
/** @typedef {Api.Connection} Connection */

/** @type {Record<string, string>} */
const LOGIN_STEPS = { enrollment: 'Enrollment', login: 'Login', mfa: 'MFA' };

/** @type {Record<string, string>} */
const STEPS = {
  ...LOGIN_STEPS, 'address': 'Address', 'client': 'Client', 'web': 'Web', 'people': 'People',
  'dial-policy': 'Access', 'posture': 'Posture', 'routers': 'Routers', 'bind-policy': 'Hosting',
  'host': 'Host', 'path': 'Path', 'target': 'Target', 'verification': 'Verification', 'devices': 'Devices',
};

const RESULTS = /** @type {const} */ ({ ok: ['good', 'OK'], unknown: ['warn', 'Unknown'], failed: ['bad', 'Failed'] });

/** @type {(identity?: string, service?: string) => import('../shared/table.js').Part} */
export const question = (identity = '', service = '') => {
  const who = picker('identity', ['person', 'group', 'machine', 'device'], { required: true, value: identity, placeholder: 'Choose a person, group or machine' });
  const what = picker('service', ['service'], { value: service, placeholder: 'None: only the login' });
  const element = el('form', { class: 'card bar question explain' },
    field('Who', who.element), field('Service', what.element), el('button', { type: 'submit' }, 'Explain'));
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    location.hash = address('explain', { identity: who.input.value, service: what.input.value });
  });
  return { element };
};

/**
 * The forms that do what the commands of the advice do, by the codes of Remedy.java.
 * @type {Record<string, [string, string]>}
 */
const FORMS = {
  CHANGE_SERVICE: ['Change the service', 'expose'], APPROVE: ['Approve', 'approve'],
  UNDO_REVOCATION: ['Undo the revocation', 'restore'], LIST_SERVICES: ['All services', 'services'],
};

/**
 * @param {Omit<Step, 'step' | 'details'> & {step: string}} step
 * @param {import('../shared/dom.js').Child} name
 */
function row({ step, result, text, advice, commands, remedy }, name = STEPS[step] ?? step) {
  const detail = el('div', {}, el('p', {}, ...told(text)));
  if (advice) detail.append(el('p', { class: 'muted' }, ...told(advice)));
  if (remedy && remedy.code in FORMS && session()?.admin) detail.append(actions([...FORMS[remedy.code], remedy.values]));
  else if (commands.length > 0) detail.append(el('pre', {}, commands.map((command) => `ziti-pekko ${command}`).join('\n')));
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
    ...[each.kind, each.from, each.to, protection(each.protection, each.verificationRequired), each.seenBy].map((cell) => el('td', {}, cell))));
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
      const all = await get('diagnosis/explain', service ? { identity, service } : { identity, service: '-', trial: 'false' });
      const steps = all.steps.filter((each) => service || each.step in LOGIN_STEPS);
      const has = (/** @type {string} */ result) => steps.some((each) => each.result === result);
      const can = has('failed') ? 'cannot' : has('unknown') ? 'may not be able to' : 'can';
      const partly = steps.find((each) => each.result !== 'ok')?.step === 'devices';
      const [who, what] = [el('bdi', {}, (all.displayName ?? identity).replace(/^person:/, '')), el('bdi', {}, service)];
      verdict.replaceChildren(...(partly ? [what, ' works on only some devices of ', who] : [who, ` ${can} ${service ? 'reach ' : 'log in'}`, what]));
      list.replaceChildren(...steps.map((each) => row(each)));
      perDevice.replaceChildren(...devices(service ? all.devices ?? [] : []));
      way.replaceChildren(...(service && all.path ? [el('p', {}, ...told(`Path: ${all.path}.`))] : []), ...connections(service ? all.connections : []));
    } catch (error) {
      if (hasStatus(error, 401)) throw error;
      const form = document.querySelector('form.explain');
      if (form instanceof HTMLFormElement && error instanceof Refused && hasStatus(error, 400, 404)) {
        showErrors(form, new Mistake([['identity', sentence(error.reason)]]));
        element.hidden = true;
      }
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
  const element = el('section', { class: 'card' }, el('div', { class: 'bar' }, verdict, again), list, perDevice, way);
  return { element, refresh };
}
