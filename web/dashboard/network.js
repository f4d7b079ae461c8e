// The pages of controllers, routers and links. The rows' types are the records of Snapshot.java.
import { lines, named } from '../shared/cells.js';
import { count, el, label, latency, muted, protection, state, traffic } from '../shared/dom.js';
import { data } from './api.js';
import { health, toRouter } from './cells.js';
import { networkMap, tone } from './map.js';
import { table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */

/** @param {Record<string, number> | null} counts by TLS version and group */
function sdks(counts) {
  if (counts === null) return protection('unknown');
  const all = Object.entries(counts).map(([tls, number]) => el('div', {}, protection(`${count(number)} × ${tls}`)));
  return all.length > 0 ? el('div', {}, ...all) : muted('None');
}

/** @param {{inActorCluster: boolean}} node */
function membership(node) {
  return node.inActorCluster ? 'In the actor cluster' : '';
}

/** @returns {import('../shared/table.js').Part} */
function map() {
  const { element, show, chosen, close } = networkMap();
  async function refresh() {
    const router = chosen();
    const now = await data('map', { router });
    if (router === chosen()) show(now);
  }
  return { element, refresh, close };
}

export function network() {
  /** @type {Column<import('./map.js').Controller>[]} */
  const controller = [
    ['Name', (row) => lines(named(row.name), row.self ? 'Serves this page' : '')],
    ['Status', (row) => lines(health(row.problem, 'Online'), membership(row))],
    ['Role', (row) => (row.leader ? 'Leader' : 'Follower')],
    ['Cluster address', (row) => row.address || muted('–')],
    ['Cluster TLS', (row) => (row.self ? muted('–') : protection(row.tls))],
  ];
  /** @type {Column<import('./map.js').Router>[]} */
  const router = [
    ['Name', (row) => toRouter(row.name)],
    ['Status', (row) => lines(state(tone(row), label(row.problem || row.state)), membership(row))],
    ['Version', (row) => muted(row.version || '–')],
    ['Control TLS', (row) => (row.state === 'online' ? protection(row.tls) : muted('–'))],
    ['SDKs, as reported', (row) => (row.state === 'online' ? sdks(row.sdks) : muted('–'))],
    ['Links', (row) => count(row.links), 'end'],
    ['Circuits', (row) => count(row.circuits), 'end'],
    ['Traffic', (row) => traffic(row.traffic), 'end'],
  ];
  return [
    map(),
    table({ title: 'Controllers', source: 'controllers', empty: 'No controllers.', columns: controller }),
    table({ title: 'Routers', source: 'routers', hint: 'Search by name, status or TLS', empty: 'No routers yet. Add one with: ziti-pekko invite NAME --router', columns: router }),
    ...links(''),
  ];
}

/** @param {string} router empty for all */
export function links(router) {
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
  return [table({ title: 'Links, broken and busy ones first', source: 'links', parameters: { router }, hint: 'Search by router, status or TLS', empty: 'No links.', columns })];
}
