// The pages of services. The rows' types are the records of Tables.java.
import { lines, named } from '../shared/cells.js';
import { count, el, muted, state } from '../shared/dom.js';
import { accessTo } from './access.js';
import { addresses, presence, sentence, tags, to, whom, working } from './cells.js';
import { useOf } from './chart.js';
import { connections } from './connections.js';
import { busiest, overlaps } from './destinations.js';
import { actions } from './form.js';
import { historyOf } from './history.js';
import { whoMayAsk } from './requests.js';
import { facts, table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {Api.TablesDetails} Details */
/** @typedef {Api.TablesServiceRow} Service */
/** @typedef {Api.TablesHostRow} Host */

/** @type {Record<string, string>} */
const KINDS = { web: 'Web app', ssh: 'SSH' };

/** @type {Record<string, string>} */
const PRECEDENCES = { required: 'Preferred to the others', failed: 'Used only if no other is left' };

/** @param {number} limit */
export function services(limit) {
  /** @type {Column<Service>[]} */
  const columns = [
    ['Name', (row) => lines(to('service', row.name), KINDS[row.kind] ?? '')],
    ['Address', (row) => addresses(row.addresses)],
    ['Status', (row) => working(row.status)],
    ['Runs on', (row) => tags(row.hosts)],
    ['Who may reach it', (row) => whom(row.allowed)],
    ['Open connections', (row) => count(row.status.open), 'end'],
  ];
  return table({ title: 'Services', source: 'services', nouns: ['service', 'services'], limit, hint: 'Search by name, address or #role', empty: 'No services yet.', columns });
}

/** @param {Service & {details: Details}} service */
function security({ kind, details: { encrypted, verified, unverified } }) {
  const exempt = verified && unverified.total > 0 ? el('span', { class: 'some' }, 'Need not prove who they are:', tags(unverified)) : '';
  if (kind === 'web') return lines('The controller sees the plain text of requests to its web address', exempt);
  if (!verified) return encrypted ? 'Encrypted end to end' : 'End-to-end encryption is optional';
  return lines('Encrypted end to end', exempt || 'Both sides prove who they are');
}

/** @param {Host} host */
function hosting(host) {
  if (host.state === 'hosting') return lines(state(host.precedence === 'failed' ? 'warn' : 'good', 'Hosts it'), PRECEDENCES[host.precedence] ?? '');
  if (host.state === 'failing') return state('bad', sentence(host.problem));
  return lines(host.state === 'online' ? state('warn', 'Online, but does not host it') : presence(host.state), host.problem);
}

/** @param {string} service */
export function oneService(service) {
  /** @type {Column<Service & {details: Details}>[]} */
  const about = [
    ['Status', (row) => working(row.status, true)],
    ['Address', (row) => lines(row.addresses.total > 0 ? addresses(row.addresses) : muted('None: programs use its name'), KINDS[row.kind] ?? '')],
    ['Target', (row) => (row.targets.total > 0 ? addresses(row.targets) : muted('None: an application hosts it'))],
    ['Except', ({ details }) => (details.except.total > 0 ? addresses(details.except) : '')],
    ['Path', ({ details }) => (details.noDirect ? el('span', { title: sentence(details.noDirect) }, 'Through routers') : 'Direct where possible')],
    ['Security', security],
    ['Roles', (row) => (row.roles.total > 0 ? tags(row.roles) : '')],
  ];
  /** @type {Column<Host>[]} */
  const host = [
    ['Machine', (row) => (row.identity ? to('machine', row.identity, row.name) : named(row.name))],
    ['Status', hosting],
    ['Routers', (row) => tags(row.routers)],
  ];
  const { dial, bind } = accessTo(service);
  return [
    { element: actions(['Change', 'expose', { service }], ['Grant access', 'grant', { service }], ['Remove', 'unexpose', { service }]) },
    facts('service', { service }, about),
    useOf({ service }),
    busiest(service),
    dial,
    overlaps(service),
    table({ title: 'Where it runs', source: 'hosts', parameters: { service }, limit: 10, hint: 'Search', empty: 'No machine may host it yet.', columns: host }),
    whoMayAsk(service),
    connections({ service }),
    historyOf({ service }),
    bind,
  ];
}
