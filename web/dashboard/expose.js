// The forms of `expose` and `unexpose`.
import { el, link } from '../shared/dom.js';
import { MANAGEMENT, hasStatus } from '../shared/http.js';
import { get, manage } from './api.js';
import { to } from './cells.js';
import { change, command, entries, field, input, list, p } from './form.js';
import { own } from './preview.js';

/** @typedef {import('./form.js').Page} Page */
/** @typedef {import('./preview.js').Finding} Finding */

const WHO = 'One on each line: group:NAME, person:NAME, an identity, or #role.';

/** By their key in a network file. */
const LISTS = { on: 'Hosts', allow: 'Who may reach it', requesters: 'Who may ask for it', approvers: 'Approvers' };

/** @type {Record<string, string>} */
const LABELS = { ...LISTS, to: 'Target', web: 'Web app', direct: 'Direct paths', name: 'Name', webName: 'Name' };

/** @type {(finding: Finding) => string} */
function worded({ pointer, message }) {
  const key = pointer.split('/')[3];
  return key ? `${LABELS[key] ?? key}${message.startsWith('is ') ? '' : ':'} ${message}` : message;
}

/**
 * Rejects a plan with mistakes.
 * @type {(request: object) => Promise<any>}
 */
export async function plan(request) {
  const report = await manage('POST', 'network/plan', request);
  if (report.problems.length > 0) throw new Error([...new Set(report.problems.map(worded))].join('; '));
  return { ...report, warnings: report.warnings.map((/** @type {Finding} */ warning) => ({ message: worded(warning) })) };
}

/** @type {(value: unknown) => HTMLElement} */
const shown = (value) => own(typeof value === 'boolean' ? value ? 'yes' : 'no' : [value].flat().join(', ') || 'nobody');

/** @type {(service: string) => Promise<{version: string, options: Record<string, any> | null}>} */
const exposed = (service) => get(`${MANAGEMENT}/network/exposed`, { service });

/** @param {{addresses: string[], ports: string[], unenrolledHosts?: string[], web?: {url: string, domain: string}}} reach */
const reached = ({ addresses, ports, unenrolledHosts = [], web }) => [
  p(`Clients reach it at ${addresses.join(' and ')}, port ${ports.join(',')}.`),
  ...(web ? [p(`Browsers open it at ${web.url}, once the DNS record *.${web.domain} leads to this network’s servers.`)] : []),
  ...unenrolledHosts.map((host) => p('Its host ', own(host), ' has not enrolled yet.')),
];

/**
 * @param {string} existing empty for a new service
 * @returns {Page}
 */
export function expose(existing) {
  const name = input('name', { required: '' });
  const target = input('to', { required: '' });
  const web = input('web', { type: 'checkbox' });
  const direct = input('direct', { type: 'checkbox', checked: '' });
  const lists = Object.fromEntries(Object.keys(LISTS).map((key) => [key, list(key)]));
  lists.on.required = true;
  /** @type {string[]} */
  const stored = [];
  const values = () => ({ to: target.value.trim(), ...Object.fromEntries(Object.entries(lists).map(([key, each]) => [key, entries(each, stored)])), web: web.checked, direct: direct.checked });
  /** @type {Record<string, unknown>} */
  let before = values();
  /** @type {Record<string, unknown>} */
  let loaded = {};

  async function current() {
    const { version, options } = await exposed(existing);
    if (!options) throw new Error('Other commands than expose have made or changed this service, so this form cannot change it.');
    return { version, options };
  }

  async function load() {
    if (!existing) return;
    const now = await current();
    for (const [key, each] of Object.entries(lists)) each.value = [now.options[key] ?? []].flat().join('\n');
    stored.push(...Object.values(lists).flatMap((each) => each.value.split('\n')));
    target.value = now.options.to;
    web.checked = now.options.web === true;
    direct.checked = now.options.direct !== false;
    before = values();
    loaded = now.options;
  }

  /** @param {unknown} error */
  function explained(error) {
    throw existing && hasStatus(error, 409) ? new Error('Somebody else has changed this service meanwhile, so nothing was changed. Try again.', { cause: error }) : error;
  }

  async function prepare() {
    const service = existing || name.value.trim();
    const changed = Object.entries(values()).filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(before[key]));
    if (changed.length === 0) throw new Error('You have changed nothing.');
    const { version, options: stands } = existing ? await current() : { version: '', options: loaded };
    const byOthers = Object.keys({ ...loaded, ...stands }).filter((key) => JSON.stringify(loaded[key]) !== JSON.stringify(stands[key]));
    const request = { merge: true, versions: { [service]: version }, file: { expose: { [service]: Object.fromEntries(changed) } } };
    const options = changed.map(([key, value]) => (typeof value === 'boolean' ? [value ? key : `no-${key}`, true] : [key, [value].flat().join(',')]));
    return {
      report: await plan(request).catch(explained),
      about: [
        ...byOthers.map((key) => p(`Somebody else has changed ${LABELS[key] ?? key}: `, shown(loaded[key] ?? 'not set'), ' → ', shown(stands[key] ?? 'not set'))),
        ...changed.map(([key, value]) => p(`${LABELS[key]}: `, ...(existing ? [shown(byOthers.includes(key) ? stands[key] ?? 'not set' : before[key]), ' → '] : []), shown(value))),
      ],
      command: command('expose', [service], Object.fromEntries(options)),
      verb: existing ? 'Apply' : 'Expose',
      make: async () => [...reached((await manage('POST', 'network/apply', request).catch(explained)).exposed), p('Open ', to('service', service))],
    };
  }

  const fields = [
    ...(existing ? [] : [field('Name', name, 'Clients reach it as NAME.ziti.')]),
    field(LISTS.on, lists.on, 'The machines that connect to the target. One on each line: an identity, a router, or #role.'),
    field('Target', target, 'As the hosts reach it, such as 127.0.0.1:5432 or https://nas.lan.'),
    field(LISTS.allow, lists.allow, WHO),
    field(LISTS.requesters, lists.requesters, 'They get it for a time, once a request is approved.'),
    field(LISTS.approvers, lists.approvers, 'Besides administrators.'),
    el('label', { class: 'check' }, 'A web app, which a browser alone can open. The controller then sees its plain text.', web),
    el('label', { class: 'check' }, 'Allow direct paths, if the network has them on. Clients and hosts then learn each other’s addresses.', direct),
  ];
  return { title: existing || 'Expose a service', kind: existing && 'Change a service', tab: 'services', parts: [change(fields, prepare, load)] };
}

/** @type {(service: string) => Page} */
export const unexpose = (service) => ({
  title: service, kind: 'Remove a service', tab: 'services', parts: [change([], async () => {
    const { version } = await exposed(service);
    const request = { unexpose: [service], versions: { [service]: version } };
    return {
      report: await plan(request),
      command: command('unexpose', [service]),
      verb: 'Remove',
      make: () => manage('POST', 'network/apply', request).then(() => [p('It is deleted, with its configs and policies.'), p(link('All services', 'services'))]),
    };
  })],
});
