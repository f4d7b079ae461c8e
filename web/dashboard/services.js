// The pages of services. The rows' types are the records of Tables.java.
import { named } from '../shared/cells.js';
import { bytes, count, el, label, muted, protection, time } from '../shared/dom.js';
import { accessTo } from './access.js';
import { addresses, health, tags, to, toRouter } from './cells.js';
import { actions } from './form.js';
import { historyOf } from './history.js';
import { whoMayAsk } from './requests.js';
import { facts, table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {{name: string, addresses: Names, targets: Names, problem: string, hosts: Names, allowed: Names, roles: Names, ends: string, noDirect: string, circuits: number}} Service */

/** @type {Column<Service>} */
const STATUS = ['Status', (row) => health(row.problem, 'Hosted')];

/** @type {Column<Service>} */
const ALLOWED = ['Allowed', (row) => tags(row.allowed)];

/** @param {number} limit */
export function services(limit) {
  /** @type {Column<Service>[]} */
  const columns = [
    ['Name', (row) => to('service', row.name)],
    ['Address', (row) => addresses(row.addresses)],
    STATUS,
    ['Target', (row) => addresses(row.targets)],
    ['Hosts', (row) => tags(row.hosts)],
    ALLOWED,
    ['Circuits', (row) => count(row.circuits), 'end'],
  ];
  return table({ title: 'Services', source: 'services', limit, hint: 'Search by name, address or #role', empty: 'No services yet.', columns });
}

/** @param {string} service */
export function oneService(service) {
  const common = { parameters: { service }, limit: 10, hint: 'Search' };
  /** @type {Column<Service>[]} */
  const about = [
    ['Address', (row) => (row.addresses.total > 0 ? addresses(row.addresses) : muted('None: programs dial its name'))],
    ['Target', (row) => (row.targets.total > 0 ? addresses(row.targets) : muted('Chosen by its hosts'))],
    STATUS,
    ['Ends', (row) => protection(row.ends)],
    ['Direct paths', (row) => (row.noDirect ? `None: ${row.noDirect}` : 'Allowed between verified ends')],
    ALLOWED,
    ['Roles', (row) => (row.roles.total > 0 ? tags(row.roles) : '')],
  ];
  /** @type {Column<{name: string, router: string, precedence: string, cost: number, problem: string}>[]} */
  const host = [
    ['Host', (row) => named(row.name)],
    ['Status', (row) => health(row.problem, 'Online')],
    ['Router', (row) => toRouter(row.router)],
    ['Precedence', (row) => label(row.precedence)],
    ['Cost', (row) => count(row.cost), 'end'],
  ];
  /** @type {Column<{id: string, client: string, host: string, path: string[], verified: boolean, mayGoDirect: boolean, directBytes: number, createdAt: string}>[]} */
  const circuit = [
    ['Client', (row) => (row.client ? named(row.client) : muted('–'))],
    ['Routers', (row) => el('span', { class: 'some' }, ...row.path.flatMap((router) => [muted('→'), named(router)]).slice(1))],
    ['Host', (row) => (row.host ? named(row.host) : muted('–'))],
    ['Ends, as reported', (row) => protection(row.verified ? 'verified' : 'not verified')],
    ['Direct', (row) => (row.directBytes > 0 ? bytes(row.directBytes) : muted(row.mayGoDirect ? 'None reported' : 'Not allowed')), 'end'],
    ['Circuit', (row) => named(row.id, 'muted')],
    ['Opened', (row) => time(row.createdAt, true), 'end'],
  ];
  const { dial, bind } = accessTo(service);
  return [
    { element: actions(['Change', 'expose', { service }], ['Grant access', 'grant', { service }], ['Remove', 'unexpose', { service }]) },
    facts('service', { service }, about),
    dial,
    whoMayAsk(service),
    table({ ...common, title: 'Open circuits', source: 'circuits', columns: circuit }),
    historyOf({ service }),
    table({ ...common, title: 'Hosts', source: 'hosts', empty: 'Nobody hosts this service now.', columns: host }),
    bind,
  ];
}
