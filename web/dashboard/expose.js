// The forms of `expose` and `unexpose`.
import { el, link } from '../shared/dom.js';
import { hasStatus } from '../shared/http.js';
import { inWords } from '../shared/reasons.js';
import { sentence } from './advice.js';
import { get, manage } from './api.js';
import { to } from './cells.js';
import { Mistake, change, command, field, input, p } from './form.js';
import { picker } from './picker.js';
import { own } from './preview.js';

/** @typedef {import('./form.js').Page} Page */
/** @typedef {import('./preview.js').Finding} Finding */

/**
 * By their key in a network file.
 * @type {Record<string, string>}
 */
const LABELS = /** @satisfies {Partial<Record<keyof Api.FileExposed, string>>} */ ({
  on: 'Hosts', to: 'Target', except: 'Except', ssh: 'Unix user', allow: 'Who may reach it', requesters: 'Who may ask for it', approvers: 'Approvers', web: 'Web app', port: 'Port',
  maxDuration: 'Longest request', name: 'DNS names', webName: 'Name in the browser', verified: 'Verified connections', direct: 'Direct paths',
  healthCheck: 'Health check',
});

const KINDS = [
  ['port', 'TCP or UDP', 'A database or any other server.'],
  ['web', 'Web app', 'A browser alone can open it. The controller sees its plain text.'],
  ['ssh', 'SSH', 'People log in as themselves, with no key to copy.'],
  ['app', 'Application', 'It hosts the service itself with the SDK, so there is no target.'],
];

/** @type {Record<string, string>} */
const VERIFIED = { auto: 'Required if all ends can', true: 'Always required', false: 'Not required' };

/** @type {(finding: Finding, atField?: boolean) => string} */
function worded({ pointer, message: forCommands, predicate, reason }, atField) {
  const message = inWords(forCommands, reason);
  const key = pointer.split('/')[3];
  return !key || (atField && key in LABELS && !predicate) ? sentence(message) : sentence(`${LABELS[key] ?? key}${predicate ? '' : ':'} ${message}`);
}

/**
 * Rejects a plan with mistakes. Each belongs to the field that has its key as a name, or else to the field `title`.
 * @type {(request: Api.PlanRequest) => Promise<import('./preview.js').Report>}
 */
export async function plan(request) {
  const report = await manage('POST', 'network/plan', request);
  /** @type {Map<string, string>} */
  const problems = new Map(report.problems.map((/** @type {Finding} */ problem) => [worded(problem, true), problem.pointer.split('/')[3] ?? 'title']));
  if (problems.size > 0) throw new Mistake([...problems].map(([message, key]) => [key, message]));
  return { ...report, warnings: report.warnings.map((/** @type {Finding} */ warning) => ({ message: worded(warning) })) };
}

/** @type {(key: string, value: unknown) => HTMLElement} */
function shown(key, value) {
  if (key === 'verified') return own(VERIFIED[String(value ?? 'auto')]);
  return own(typeof value === 'boolean' ? value ? 'yes' : 'no' : [value].flat().join(', ') || (Array.isArray(value) && key !== 'name' && key !== 'except' ? 'nobody' : 'not set'));
}

/** @type {(one: unknown, other: unknown) => boolean} */
const differ = (one, other) => JSON.stringify([one].flat().sort()) !== JSON.stringify([other].flat().sort());

/** @param {string} service */
const exposed = (service) => get('network/exposed', { service });

/** @param {Api.ExposedService} reach */
const reached = ({ addresses, ports, unenrolledHosts = [], refusals = [], application, ssh, web }) => [
  ssh?.logins.length ? p('People log in with ', el('code', {}, `ssh ${ssh.logins[0]}`), '.') : p(`Clients reach it at ${addresses.join(' and ')}, port ${ports.join(',')}.`),
  ...(application ? [p('It has no target, so an application must host it with the SDK.')] : []),
  ...(web ? [p(`Browsers open it at ${web.url}, once the DNS record *.${web.domain} leads to this network’s servers.`)] : []),
  ...(web?.advice ? [el('p', { class: 'error' }, sentence(web.advice))] : []),
  ...refusals.map(({ host, reason }) => el('p', { class: 'error' }, 'Its host ', own(host), ` will not host it: ${reason}.`)),
  ...unenrolledHosts.map((host) => p('Its host ', own(host), ' has not joined yet.')),
];

/** The fields of a service, and the options of its short form that they stand for. */
function serviceFields() {
  const kinds = KINDS.map(([value]) => input('kind', { type: 'radio', value }));
  const texts = { to: input('to', { required: '' }), except: input('except'), ssh: input('ssh', { required: '' }), webName: input('webName'), maxDuration: input('maxDuration', { placeholder: '8h' }), name: input('name'), port: input('port', { inputmode: 'numeric' }) };
  const who = (/** @type {string} */ key) => picker(key, ['group', 'person', 'machine', 'role', 'all'], { many: true, fresh: true, placeholder: 'Add a group, person or machine' });
  const lists = { on: picker('on', ['machine', 'role'], { many: true, fresh: true, required: true, placeholder: 'Add a machine or role' }), allow: who('allow'), requesters: who('requesters'), approvers: who('approvers') };
  const verified = el('select', { name: 'verified' }, ...Object.entries(VERIFIED).map(([value, text]) => el('option', { value }, text)));
  const direct = input('direct', { type: 'checkbox' });
  const healthCheck = input('healthCheck', { type: 'checkbox' });
  const target = field(LABELS.to, texts.to, 'As the hosts reach it, such as 127.0.0.1:5432, udp:10.0.0.2:53 or the subnet 10.0.0.0/24. A web app may have a URL, such as https://nas.lan, or no target if it hosts the service itself with the SDK.');
  const user = field(LABELS.ssh, texts.ssh, 'Such as deploy. Each host must allow this user, which its invitation can do.');
  const webName = field(LABELS.webName, texts.webName, 'The first label of its URL, if that is not the service’s name.');
  const port = field(LABELS.port, texts.port, 'The one that clients use, if that is not the target’s. Without a target, the default is 80.');
  const except = field(LABELS.except, texts.except, 'Parts of a subnet that clients must not reach, such as 10.0.0.5 or 10.0.0.6:22. Separate several with spaces.');
  const kind = () => kinds.find((each) => each.checked)?.value;

  function adapt() {
    target.hidden = except.hidden = texts.to.disabled = texts.except.disabled = kind() === 'ssh' || kind() === 'app';
    texts.to.required = kind() !== 'web';
    port.hidden = texts.port.disabled = kind() === 'ssh';
    user.hidden = texts.ssh.disabled = kind() !== 'ssh';
    webName.hidden = kind() !== 'web';
  }

  /** @param {Partial<Api.FileExposed>} options */
  function fill(options) {
    for (const [key, each] of Object.entries(texts)) each.value = [options[/** @type {keyof Api.FileExposed} */ (key)] ?? []].flat().join(', ');
    for (const [key, each] of Object.entries(lists)) each.set([options[/** @type {keyof Api.FileExposed} */ (key)] ?? []].flat().map(String));
    kinds[options.ssh ? 2 : options.web ? 1 : options.on && !options.to ? 3 : 0].checked = true;
    verified.value = String(options.verified ?? 'auto');
    direct.checked = options.direct !== false;
    healthCheck.checked = options.healthCheck !== false;
    adapt();
  }

  /** @returns {Promise<Record<string, unknown>>} */
  const values = async () => ({
    ...Object.fromEntries(Object.entries(texts).map(([key, each]) => [key, each.disabled ? '' : each.value.trim()])),
    ...Object.fromEntries(await Promise.all(Object.entries(lists).map(async ([key, each]) => [key, await each.values()]))),
    name: texts.name.value.split(/[\s,]+/).filter(Boolean),
    except: texts.except.disabled ? [] : texts.except.value.split(/,?\s+|,(?![\d-]+(?:[,\s]|$))/).filter(Boolean),
    web: kind() === 'web',
    verified: verified.value,
    direct: direct.checked,
    healthCheck: healthCheck.checked,
  });

  kinds.forEach((each) => each.addEventListener('change', adapt));
  const fields = [
    el('fieldset', {}, el('legend', {}, 'Kind'), ...KINDS.map(([, text, hint], i) => el('label', { class: 'kind' }, text, kinds[i], el('span', { class: 'note' }, hint)))),
    field(LABELS.on, lists.on.element, 'The machines that run it, or that can connect to it.'),
    target,
    user,
    field(LABELS.allow, lists.allow.element),
    field(LABELS.requesters, lists.requesters.element, 'They get it for a time, once a request is approved.'),
    field(LABELS.approvers, lists.approvers.element, 'Besides administrators.'),
    el('details', {}, el('summary', {}, 'More options'),
      field(LABELS.maxDuration, texts.maxDuration, 'The longest time that somebody may ask for.'),
      field(LABELS.name, texts.name, 'What clients call it, if that is not NAME.ziti. Separate several with commas.'),
      port,
      except,
      webName,
      field(LABELS.verified, verified, 'Both ends prove their identity, so no router can read or forge the traffic. OpenZiti’s tunnelers cannot, so “Always required” keeps them out.'),
      el('label', { class: 'check' }, 'Allow direct paths, if the network has them on. Clients and hosts then learn each other’s addresses.', direct),
      el('label', { class: 'check' }, 'Let its hosts check a single TCP target every 30 seconds, so that an outage is reported.', healthCheck)),
  ];
  return { fields, fill, values };
}

/**
 * It sends only the options that were edited, so the service keeps all others.
 * @param {string} existing empty for a new service
 * @returns {Page}
 */
export function expose(existing) {
  const name = input('title', { required: '' });
  const { fields, fill, values } = serviceFields();
  /** @type {Record<string, unknown>} */
  let before = {};
  /** @type {Record<string, unknown>} */
  let loaded = {};

  async function current() {
    const { version, options } = existing ? await exposed(existing) : { version: '', options: {} };
    if (!options) throw new Error('This service was made or changed in another way, such as with OpenZiti’s tools, so this form cannot change it.');
    return { version, options: /** @type {Record<string, unknown>} */ (options) };
  }

  async function load() {
    loaded = (await current()).options;
    fill(loaded);
    before = await values();
  }

  /** @type {(error: unknown) => never} */
  function explained(error) {
    if (!hasStatus(error, 409)) throw error;
    throw new Mistake([['title', existing ? 'Somebody else has changed this service meanwhile, so nothing was changed. Try again.' : 'A service has this name already.']]);
  }

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const service = existing || name.value.trim();
    const changed = Object.entries(await values()).filter(([key, value]) => differ(value, before[key]));
    if (changed.length === 0) throw new Error('You have changed nothing.');
    const { version, options: stands } = await current();
    const byOthers = Object.keys({ ...loaded, ...stands }).filter((key) => differ(loaded[key], stands[key]));
    const sent = changed.map(([key, value]) => [key, value === '' ? null : key === 'verified' && value !== 'auto' ? value === 'true' : key === 'port' ? Number(value) || value : value]);
    const request = { merge: true, versions: { [service]: version }, file: { expose: { [service]: Object.fromEntries(sent) } } };
    const options = changed.map(([key, value]) => {
      const option = key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
      return typeof value === 'boolean' ? [value ? option : `no-${option}`, true] : [option, [value].flat().join(',')];
    });
    return {
      report: await plan(request).catch(explained),
      about: [
        ...byOthers.map((key) => p(`Somebody else has changed ${LABELS[key] ?? key}: `, shown(key, loaded[key]), ' → ', shown(key, stands[key]))),
        ...changed.map(([key, value]) => p(`${LABELS[key]}: `, ...(existing ? [shown(key, (byOthers.includes(key) ? stands : before)[key]), ' → '] : []), shown(key, value))),
      ],
      command: command('expose', [service], Object.fromEntries(options)),
      verb: existing ? 'Apply' : 'Expose',
      make: async (send) => {
        const applied = await send('POST', 'network/apply', { ...request, trial: true }).catch(explained);
        return [...(applied.exposed ? reached(applied.exposed) : []), p('Open ', to('service', service))];
      },
    };
  }

  const all = existing ? fields : [field('Name', name, 'Clients reach it as NAME.ziti.'), ...fields];
  return { title: existing || 'Expose a service', kind: existing && 'Change a service', tab: 'services', parts: [change(all, prepare, load)] };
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
      make: (send) => send('POST', 'network/apply', request).then(() => [p('It is deleted.'), p(link('All services', 'services'))]),
    };
  })],
});
