// What the clients of a subnet reach, and the forms that narrow it. The rows' types are the records of DestinationTables.java.
import { lines, named } from '../shared/cells.js';
import { count, el, link, muted, state, time, update } from '../shared/dom.js';
import { body, head } from '../shared/table.js';
import { data, get } from './api.js';
import { card, inside } from './cards.js';
import { tags, to, whom } from './cells.js';
import { plan } from './expose.js';
import { actionColumn, actions, change, command, field, input, p } from './form.js';
import { item, own, section } from './preview.js';
import { table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('./form.js').Page} Page */
/** @typedef {Api.DestinationTablesOverlapRow} Overlap */

/** Each query reads the disks of all controllers, so it does not run at each poll. */
const FRESH_MILLIS = 30_000;

/** @param {string} service */
export function overlaps(service) {
  /** @type {Column<Overlap>[]} */
  const columns = [
    ['Service', (row) => to('service', row.wider)],
    [
      'Also reaches',
      (row) => lines(named(row.target, 'address'), row.certain ? '' : 'If that name has an address in the subnet'),
    ],
    ['The target of', (row) => to('service', row.narrower)],
    [
      'Who may dial or ask',
      (row) =>
        row.outsiders.total > 0
          ? el('span', { class: 'some' }, state('warn', ''), whom(row.outsiders))
          : muted('Nobody else'),
    ],
    ...actionColumn((/** @type {Overlap} */ { wider, target, canBeCut }) =>
      canBeCut
        ? actions(['Cut it out', 'cut-out', { service: wider, name: target }, `Cut it out of ${wider}: ${target}`])
        : actions(),
    ),
  ];
  return table({
    title: 'Reached through another service',
    source: 'overlaps',
    parameters: { service },
    limit: 10,
    hint: 'Search',
    columns,
  });
}

/** @type {(service: string) => import('../shared/table.js').Part} */
export function busiest(service) {
  const element = el('div', { class: 'about' });
  let askedAt = -Infinity;
  /** @type {Column<Api.DestinationTablesRow>[]} */
  const columns = [
    ['Destination', ({ destination }) => link(destination, 'activity', { service, destination })],
    ['Used by', (row) => tags(row.users)],
    ['Last', (row) => time(row.last)],
    ['Connections', (row) => count(row.connections), 'end'],
  ];

  async function refresh() {
    if (performance.now() - askedAt < FRESH_MILLIS) return;
    askedAt = performance.now();
    if (!(await data('service', { service })).details?.wide) return update(element);
    const { rows, unknown, problems } = await data('destinations', { service });
    const notes = [
      ...problems.map((problem) => `Records are missing: ${problem}.`),
      ...(unknown > 0 ? [`Connections without a recorded destination: ${count(unknown)}.`] : []),
      ...(rows.length + problems.length === 0 ? ['No destination is recorded yet.'] : []),
    ];
    const listed = el(
      'div',
      { class: 'rows' },
      el('table', { 'aria-label': 'Busiest destinations' }, head(columns), el('tbody', {}, ...body(columns, rows))),
    );
    update(
      element,
      card(
        'Busiest destinations',
        rows.length > 0 ? actions(['Narrow it to what is used', 'narrow', { service }]) : '',
        rows.length > 0 ? listed : '',
        ...notes.map((note) => inside(el('p', { class: 'muted' }, note))),
      ),
    );
  }

  return { element, refresh };
}

/** @type {(service: string, target: string) => Page} */
export function cutOut(service, target) {
  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const { version } = await get('network/exposed', { service });
    // A merge may leave out the options that the type of a whole entry requires.
    const options = /** @type {Api.FileExposed} */ ({ except: [target] });
    const request = {
      merge: true,
      add: true,
      versions: { [service]: version },
      file: { expose: { [service]: options } },
    };
    return {
      report: await plan(request),
      about: [p('Nobody can then reach ', own(target), ' through ', own(service), '.')],
      command: command('expose', [service], { add: true, except: target }),
      verb: 'Apply',
      make: (send) =>
        send('POST', 'network/apply', request).then(() => [p('It is cut out. Open ', to('service', service))]),
    };
  }
  return { title: service, kind: 'Cut out a target', tab: 'services', parts: [change([], prepare)] };
}

/** @type {(service: string) => Page} */
export function narrow(service) {
  const days = input('seconds', { type: 'number', min: '1', max: '3650', value: '30' });

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const period = Number(days.value) || 30;
    const { version } = await get('network/exposed', { service });
    const proposal = await get('network/proposal', { service, seconds: `${period * 86_400}` });
    const request = { versions: { [service]: version }, file: proposal.file };
    const services = proposal.services.map(({ name, destination, allow }) =>
      item('good', own(name), ' leads to ', own(destination), ', for ', own(allow.join(', '))),
    );
    return {
      report: await plan(request),
      about: [
        p(
          'Each destination that was used gets a service, under the same address. The rest of ',
          own(service),
          ' then needs a request.',
        ),
        ...section('New services', services, 'None.'),
        ...section(
          'Check first',
          proposal.notes.map((note) => item('warn', note)),
        ),
      ],
      command: `${command('unused', [], { service, for: `${period}d`, 'output-file': 'proposal.yml' })}\n${command('apply', ['proposal.yml'])}`,
      verb: 'Apply',
      make: (send) =>
        send('POST', 'network/apply', request).then(() => [p('It is narrowed. ', link('All services', 'services'))]),
    };
  }

  const fields = [field('Days of use', days, 'What nobody has used in this time gets no service.')];
  return { title: service, kind: 'Narrow a service', tab: 'services', parts: [change(fields, prepare)] };
}
