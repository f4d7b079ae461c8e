// What each page consists of. The rows' types are the records of Snapshot.java and Tables.java.
import { data } from './api.js';
import { address, count, el, label, latency, link, muted, protection, state, time, traffic, update } from './dom.js';
import { answer, question } from './explain.js';
import { networkMap, tone } from './map.js';
import { table } from './table.js';

/** @typedef {import('./table.js').Part} Part */
/**
 * @template R
 * @typedef {import('./table.js').Column<R>} Column
 */
/** @typedef {{first: string[], total: number}} Names */
/** @typedef {{name: string, roles: Names, admin: boolean, enrollment: string, state: string}} Identity */

/** @type {(names: Names) => HTMLElement} */
const tags = ({ first, total }) => el('span', {},
  ...first.map((name) => el('bdi', { class: 'tag' }, name)),
  muted(total === 0 ? '–' : total > first.length ? `+${count(total - first.length)}` : ''));

/** @type {(problem: string, healthy: string) => HTMLElement} */
const health = (problem, healthy) => (problem ? state('bad', label(problem)) : state('good', healthy));

/** @param {Record<string, number> | null} counts by TLS version and group */
function sdks(counts) {
  if (counts === null) return protection('unknown');
  const lines = Object.entries(counts).map(([tls, number]) => el('div', {}, protection(`${count(number)} × ${tls}`)));
  return lines.length > 0 ? el('div', {}, ...lines) : muted('None');
}

/** @type {(name: string) => HTMLElement} */
const toService = (name) => link(name, 'service', { name });

/** @type {(name: string) => HTMLElement} */
const toRouter = (name) => link(name, 'links', { router: name });

/** @type {(...parts: Part[]) => Part} */
const pair = (...parts) => ({
  element: el('div', { class: 'pair' }, ...parts.map((part) => part.element)),
  refresh: () => Promise.all(parts.map((part) => part.refresh?.())),
  close: () => parts.forEach((part) => part.close?.()),
});

/** @type {Column<Identity>} */
const NAME = ['Name', (row) => el('span', {}, el('bdi', {}, row.name), muted(row.admin ? ' · admin' : ''))];

/** @type {Column<Identity>} */
const ONLINE = ['Status', (row) => state(row.state === 'online' ? 'good' : row.state === 'disabled' ? 'warn' : 'idle', label(row.state))];

/** @type {Column<{identity: string, service: string, reason: string, at: string}>[]} */
const REFUSAL = [
  ['Time', (row) => time(row.at)],
  ['Identity', (row) => row.identity],
  ['Service', (row) => (row.service ? toService(row.service) : muted('Login'))],
  ['Reason', (row) => row.reason],
  ['Why', ({ identity, service }) => link('Explain', 'explain', { identity, service }), 'end'],
];

const NO_REFUSALS = 'This controller has seen no refusal since it started.';

/** @returns {Part[]} */
function overview() {
  const tiles = el('div', { class: 'tiles' });
  const map = networkMap();

  /** @type {(title: string, target: string, value: number, total?: number) => HTMLElement} */
  const tile = (title, target, value, total) => el('a', { class: 'card tile', href: address(target) },
    title, el('b', {}, count(value)), total === undefined ? 'right now' : `of ${count(total)}`);

  async function refresh() {
    const router = map.chosen();
    /** @type {import('./map.js').Overview} */
    const now = await data('overview', { router });
    const { counts } = now;
    update(tiles,
      tile('Routers online', 'routers', counts.routersOnline, counts.routers),
      tile('Links up', 'links', counts.linksUp, counts.links),
      tile('Services hosted', 'services', counts.servicesHosted, counts.services),
      tile('Identities online', 'identities', counts.identitiesOnline, counts.identities),
      tile('Open circuits', 'services', counts.circuits));
    if (router === map.chosen()) map.show(now);
  }

  /** @type {Column<{kind: string, name: string, text: string}>[]} */
  const columns = [
    ['Kind', (row) => label(row.kind)],
    ['Name', (row) => (row.kind === 'service' ? toService(row.name) : row.name)],
    ['Problem', (row) => state('bad', label(row.text))],
  ];
  return [{ element: tiles, refresh }, map, pair(
    table({ title: 'Needs attention', source: 'problems', limit: 5, empty: 'Controllers, routers, services and certificates are healthy.', columns }),
    table({ title: 'Recent refusals', source: 'refusals', limit: 5, empty: NO_REFUSALS, columns: REFUSAL.filter(([name]) => name !== 'Reason') }),
  )];
}

function routers() {
  /** @type {Column<import('./map.js').Controller>[]} */
  const controller = [
    ['Name', (row) => el('span', {}, el('bdi', {}, row.name), muted(row.self ? ' · serves this page' : ''))],
    ['Status', (row) => health(row.problem, 'Online')],
    ['Role', (row) => (row.leader ? 'Leader' : 'Follower')],
    ['Cluster address', (row) => row.address || muted('–')],
    ['Cluster TLS', (row) => (row.self ? muted('–') : protection(row.tls))],
  ];
  /** @type {Column<import('./map.js').Router>[]} */
  const router = [
    ['Name', (row) => toRouter(row.name)],
    ['Status', (row) => state(tone(row), label(row.problem || row.state))],
    ['Version', (row) => muted(row.version || '–')],
    ['Control TLS', (row) => (row.state === 'online' ? protection(row.tls) : muted('–'))],
    ['SDKs, as reported', (row) => (row.state === 'online' ? sdks(row.sdks) : muted('–'))],
    ['Links', (row) => count(row.links), 'end'],
    ['Circuits', (row) => count(row.circuits), 'end'],
    ['Traffic', (row) => traffic(row.traffic), 'end'],
  ];
  return [
    table({ title: 'Controllers', source: 'controllers', empty: 'No controllers.', columns: controller }),
    table({ title: 'Routers', source: 'routers', hint: 'Search by name, status or TLS', empty: 'No routers yet. Add one with: ziti-pekko invite NAME --router', columns: router }),
  ];
}

/** @param {string} router empty for all */
function links(router) {
  /** @type {Column<import('./map.js').Link>[]} */
  const columns = [
    ['From', (row) => toRouter(row.source)],
    ['To', (row) => toRouter(row.dest)],
    ['Status', (row) => state(row.state === 'up' ? 'good' : 'bad', label(row.state))],
    ['TLS, as reported', (row) => protection(row.tls)],
    ['Latency', (row) => latency(row.latency), 'end'],
    ['Circuits', (row) => count(row.circuits), 'end'],
    ['Traffic', (row) => traffic(row.traffic), 'end'],
  ];
  return [table({ title: 'Broken and busy links first', source: 'links', parameters: { router }, hint: 'Search by router, status or TLS', empty: 'No links.', columns })];
}

function services() {
  /** @type {Column<{name: string, roles: Names, problem: string, hosts: Names, ends: string, dialers: number, circuits: number}>[]} */
  const columns = [
    ['Name', (row) => toService(row.name)],
    ['Status', (row) => health(row.problem, 'Hosted')],
    ['Hosts', (row) => tags(row.hosts)],
    ['Roles', (row) => tags(row.roles)],
    ['Ends', (row) => protection(row.ends)],
    ['May dial', (row) => count(row.dialers), 'end'],
    ['Circuits', (row) => count(row.circuits), 'end'],
  ];
  return [table({ title: 'All services', source: 'services', hint: 'Search by name, #role or problem', empty: 'No services yet. Add one with: ziti-pekko expose', columns })];
}

/** @param {string} name */
function oneService(name) {
  const common = { parameters: { service: name }, limit: 10, hint: 'Search' };
  /** @type {Column<{name: string, router: string, precedence: string, cost: number, problem: string}>[]} */
  const host = [
    ['Host', (row) => row.name],
    ['Status', (row) => health(row.problem, 'Online')],
    ['Router', (row) => toRouter(row.router)],
    ['Precedence', (row) => label(row.precedence)],
    ['Cost', (row) => count(row.cost), 'end'],
  ];
  /** @type {Column<Identity>} */
  const explain = ['Check', (row) => link('Explain', 'explain', { identity: row.name, service: name }), 'end'];
  /** @type {Column<{id: string, client: string, host: string, path: string[], verified: boolean, createdAt: string}>[]} */
  const circuit = [
    ['Client', (row) => row.client || muted('–')],
    ['Path', (row) => el('span', {}, ...row.path.flatMap((router) => [muted(' → '), el('bdi', {}, router)]).slice(1))],
    ['Host', (row) => row.host || muted('–')],
    ['Ends, as reported', (row) => protection(row.verified ? 'verified' : 'not verified')],
    ['Circuit', (row) => muted(row.id)],
    ['Opened', (row) => time(row.createdAt), 'end'],
  ];
  return [
    table({ ...common, title: 'Hosts', source: 'hosts', empty: 'Nobody hosts this service now.', columns: host }),
    table({ ...common, title: 'Open circuits', source: 'circuits', empty: 'No open circuits.', columns: circuit }),
    pair(
      table({ ...common, title: 'May dial', source: 'dialers', empty: 'No Dial policy allows anybody.', columns: [NAME, ONLINE, explain] }),
      table({ ...common, title: 'May host', source: 'binders', empty: 'No Bind policy allows anybody.', columns: [NAME, ONLINE] }),
    ),
  ];
}

function identities() {
  /** @type {Column<Identity>[]} */
  const columns = [
    NAME,
    ONLINE,
    ['Enrollment', (row) => (/^(token|not) /.test(row.enrollment) ? state('warn', label(row.enrollment)) : label(row.enrollment))],
    ['Roles', (row) => tags(row.roles)],
  ];
  return [table({ title: 'All identities', source: 'identities', hint: 'Search by name or #role', empty: 'No identities.', columns })];
}

/**
 * @param {string} name
 * @param {URLSearchParams} parameters
 * @returns {{title: string, tab: string, parts: Part[]}}
 */
export function page(name, parameters) {
  const [router, service, identity, named] = ['router', 'service', 'identity', 'name'].map((key) => parameters.get(key) ?? '');
  switch (name) {
    case 'routers': return { title: 'Controllers and routers', tab: name, parts: routers() };
    case 'links': return { title: router ? `Links of ${router}` : 'Links', tab: name, parts: links(router) };
    case 'services': return { title: 'Services', tab: name, parts: services() };
    case 'service': return { title: named, tab: 'services', parts: oneService(named) };
    case 'identities': return { title: 'Identities', tab: name, parts: identities() };
    case 'explain': return { title: 'Explain', tab: 'refusals', parts: [question(identity, service), answer(identity, service)] };
    case 'refusals': {
      const recent = table({ title: 'Recent refusals', source: name, hint: 'Search by name or reason', empty: NO_REFUSALS, columns: REFUSAL });
      return { title: 'Refusals', tab: name, parts: [question(), recent] };
    }
    default: return { title: 'Overview', tab: '', parts: overview() };
  }
}
