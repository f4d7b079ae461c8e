// The list of webhooks, and their forms. No answer has a webhook's URL.
import { lines, named } from '../shared/cells.js';
import { button, count, el, label, link, state, update } from '../shared/dom.js';
import { describe } from '../shared/http.js';
import { copyable } from '../shared/install.js';
import { manage, session } from './api.js';
import { card, check, inside } from './cards.js';
import { actions, change, command, field, input, p } from './form.js';

/** @typedef {Api.Webhook} Webhook */

/** @type {Record<Webhook['format'], string>} */
const FORMATS = { slack: 'Slack', teams: 'Microsoft Teams', json: 'Signed JSON' };

/** @type {Record<string, string>} the usual ones */
const EVENTS = {
  'accessRequest': 'Requests and decisions', 'grant': 'Grants', 'device': 'Changes of devices', 'device.expiring': 'Logins that end soon',
  'outage': 'Outages and their end', 'accessRefused': 'Refusals', 'entityChange': 'All changes', 'router': 'Routers going offline and online',
};

/** @type {(events: string[]) => string} */
const worded = (events) => events.map((event) => EVENTS[event] ?? event).join(', ');

/** @type {(name: string) => `webhooks/${string}`} */
const pathOf = (name) => `webhooks/${encodeURIComponent(name)}`;

/** @returns {import('../shared/table.js').Part} */
export function webhooks() {
  const [rows, outcome] = [el('div'), el('div', { class: 'setting', role: 'status' })];

  /** @param {string} name */
  async function test(name) {
    update(outcome, state('idle', `Sending a test to ${name}…`));
    const { problem } = await manage('POST', `${pathOf(name)}/test`, {}).catch((error) => ({ problem: describe(error) }));
    update(outcome, problem ? state('bad', `The test of ${name} failed: ${problem}`) : state('good', `The receiver of ${name} has accepted the test.`));
  }

  /** @param {Webhook} webhook */
  function row({ name, format, events, stored, delivered, problem }) {
    const controls = stored ? actions(['Remove', 'remove-webhook', { name }, `Remove: ${name}`]) : actions();
    if (session()?.admin) controls.prepend(button('Send a test', () => void test(name), `Send a test: ${name}`));
    return el('li', {}, lines(named(name), `${FORMATS[format]} · ${worded(events)}`, stored ? '' : 'From the config file'),
      lines(problem ? state('bad', label(problem)) : state(delivered > 0 ? 'good' : 'idle', delivered > 0 ? `${count(delivered)} delivered` : 'No event yet')), controls);
  }

  async function refresh() {
    /** @type {Webhook[]} */
    const all = await manage('GET', 'webhooks');
    update(rows, all.length > 0 ? el('ul', { class: 'entries' }, ...all.map(row)) : inside(el('p', { class: 'muted' }, 'Tell approvers of a request in Slack or Teams, or send events to your audit system.')));
  }

  return { element: card('Webhooks', actions(['Add a webhook', 'add-webhook']), rows, outcome), refresh };
}

/** @returns {import('./form.js').Page} */
export function addWebhook() {
  const [name, url] = [input('name', { required: '' }), input('url', { required: '', type: 'url' })];
  const format = el('select', { name: 'format' }, ...Object.entries(FORMATS).map(([value, text]) => el('option', { value }, text)));
  const boxes = Object.keys(EVENTS).map((value, i) => input('events', { type: 'checkbox', value, ...(i === 0 && { checked: '' }) }));

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const body = { name: name.value.trim(), format: /** @type {Webhook['format']} */ (format.value), url: url.value, events: boxes.filter((box) => box.checked).map((box) => box.value) };
    if (body.events.length === 0) throw new Error('Choose at least one kind of event.');
    const fields = [`name=${body.name}`, `format=${body.format}`, 'url=URL', ...body.events.map((event) => `events[]=${event}`)];
    return {
      setting: true,
      about: [p(`The controllers will send these events to that URL: ${worded(body.events)}. They name people, devices and services.`)],
      command: command('api', ['POST', 'webhooks'], { 'raw-field': fields }),
      verb: 'Add',
      make: (send) => send('POST', 'webhooks', body).then(({ secret }) => [
        ...(secret ? [p('Give the receiver this secret, which signs each request. It is not shown again.'), ...copyable(secret, 'Copy the secret')] : []),
        p('It is added. You can send it a test in ', link('Settings', 'settings'), '.'),
      ]),
    };
  }

  const fields = [
    field('Name', name, 'Such as approvers.'),
    field('Format', format),
    field('URL', url, 'It is never shown again. A receiver with a private address needs the config file.'),
    el('fieldset', { class: 'events' }, el('legend', {}, 'Events'), ...boxes.map((box) => check(EVENTS[box.value], box))),
  ];
  return { title: 'Add a webhook', tab: 'settings', parts: [change(fields, prepare)] };
}

/** @type {(name: string) => import('./form.js').Page} */
export const removeWebhook = (name) => ({
  title: name, kind: 'Remove a webhook', tab: 'settings', parts: [change([], () => Promise.resolve({
    about: [p('Its receiver gets no further events. Its URL and secret are deleted.')],
    command: command('api', ['DELETE', pathOf(name)]),
    verb: 'Remove',
    setting: true,
    make: (send) => send('DELETE', pathOf(name)).then(() => [p('It is removed. ', link('Settings', 'settings'))]),
  }))],
});
