// The first page: the way to the first connection, the figures, and what `status` warns of.
import { lines, named } from '../shared/cells.js';
import { address, button, count, el, label, link, muted, state, update } from '../shared/dom.js';
import { refreshNow } from '../shared/table.js';
import { data, session } from './api.js';
import { card, origin } from './cards.js';
import { linked, sentence, to } from './cells.js';
import { actions } from './form.js';
import { people } from './people.js';
import { own } from './preview.js';
import { pendingRequests } from './requests.js';
import { unconfirmedRestores } from './restore.js';
import { warnings } from './server.js';
import { services } from './services.js';
import { table } from './views.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/table.js').Part} Part */
/** @typedef {Api.FirstSteps} Steps */
/** @typedef {{title: string, done: boolean, text: Child[], links: Parameters<typeof actions>}} Step */

const FEW_ROWS = 8;
const GAPS_MILLIS = 30_000;
/** What this browser remembers of the guide: `begun`, `skipped` for the company login, or `hidden`. */
const GUIDE = 'ziti-pekko-guide';

/** @type {(steps: Steps, portal: string) => Step[]} */
function worded({ login, machine, machineEnrolled, service, colleague }, portal) {
  /** @type {(step: Steps['login'], done: string, begun: Child[], fresh: Child[]) => Child[]} */
  const text = (step, done, begun, fresh) => (step.done ? [own(step.name), done] : step.name ? begun : fresh);
  const open = ['Send them ', el('a', { href: portal }, portal), '. They log in there, add their device, and open the service.'];
  return [{
    title: 'Company login',
    done: login.done,
    text: text(login, ' has logged in.', [own(login.name), ' is added. Waiting for the first login at ', el('a', { href: portal }, portal), '.'],
      ['Optional. People then join with their work account, and need no invitation.']),
    links: [login.name ? ['Check the provider', 'provider', { name: login.name }] : ['Add a provider', 'add-provider']],
  }, {
    title: 'First machine',
    done: machine.done,
    text: text(machine, ' is online.', machineEnrolled ? [own(machine.name), ' has joined, but is offline. Start it, or run ', el('code', {}, 'ziti-pekko up'), ' there.']
      : ['Waiting for ', own(machine.name), '. Run the command of its invitation there.'], ['Invite the machine that runs your first service.']),
    links: [machineEnrolled ? ['Open the machine', 'machine', { name: machine.name }]
      : machine.name ? ['Invite it again', 'invite-machine', { name: machine.name }] : ['Invite a machine', 'invite-machine']],
  }, {
    title: 'First service',
    done: service.done,
    text: text(service, ' is hosted.', [own(service.name), ' does not work yet. Its page says why.'], ['Choose a port of that machine, and say who may reach it.']),
    links: [service.name ? ['Open the service', 'service', { name: service.name }] : ['Expose a service', 'expose']],
  }, {
    title: 'First colleague',
    done: colleague.done,
    text: login.name && !colleague.done ? open : text(colleague, ' has connected.', ['Waiting for ', own(colleague.name), ' to connect to a service.'], ['Invite a person who needs the service.']),
    links: [['Invite a person', 'invite-person']],
  }];
}

/** @type {(text: string, memory: string) => HTMLElement} */
const remember = (text, memory) => button(text, () => {
  localStorage.setItem(GUIDE, memory);
  refreshNow();
});

/** @returns {Part} */
function guide() {
  const element = el('div', { class: 'about' });
  let portal = '';

  async function refresh() {
    if (!session()?.admin || localStorage.getItem(GUIDE) === 'hidden') return update(element);
    portal ||= `${await origin()}/portal/`;
    /** @type {Steps} */
    const found = await data('steps', {});
    // A network that worked before this browser first saw it needs no guide.
    const memory = localStorage.getItem(GUIDE) ?? (found.colleague.done ? 'hidden' : 'begun');
    localStorage.setItem(GUIDE, memory);
    const steps = worded(found, portal);
    const next = Math.max(steps.map(({ done }) => done).lastIndexOf(true) + 1, memory === 'skipped' ? 1 : 0);
    const rows = steps.map(({ title, done, text, links }, i) => {
      const controls = actions(...(done || found.colleague.done ? [] : links));
      if (i === 0 && next === 0) controls.append(remember('Skip', 'skipped'));
      return el('li', { class: done ? 'done' : '', ...(i === next && { 'aria-current': 'step' }) },
        el('span', { 'class': 'mark', 'role': 'img', 'aria-label': done ? 'Done' : `Step ${i + 1}` }, done ? '✓' : `${i + 1}`),
        el('div', {}, el('b', {}, title), el('p', { class: 'muted' }, ...text)), controls);
    });
    const title = found.colleague.done ? 'The first connection was made' : 'Get to your first connection';
    update(element, ...(memory === 'hidden' ? [] : [card(title, remember('Hide', 'hidden'), el('ol', { class: 'entries' }, ...rows))]));
  }

  return { element, refresh };
}

/** @type {Record<string, [sentence: string, page?: string]>} by the names in Gaps.java */
const GAPS = {
  admin: ['An administrator can log in with a password alone, past your provider.', 'settings'],
  local: ['A local group alone admits somebody or makes them an administrator.', 'people'],
  approval: ['Somebody’s browsers and new devices need your approval.', 'people'],
  unclaimed: ['A prepared person may never be claimed by their login.', 'people'],
  empty: ['A rule names a group that nobody has.', 'groups'],
  passwords: ['Passwords may be shorter than 15 characters.'],
  twins: ['Somebody may be two people, and revoking one leaves the other in.', 'people'],
  unbound: ['A foreign network could use a person’s login to add a device.', 'settings'],
  leavers: ['Somebody who leaves keeps their access until their next login is due.', 'settings'],
  expired: ['Expired certificates can still log in.'],
  unconfirmed: ['A removed router has not confirmed that it has stopped.', 'network'],
  verification: ['Some devices need not prove who they are, and no trusted router connects them.', 'services'],
  unverified: ['Some services do not verify who connects.', 'services'],
  scim: ['SCIM could not deactivate some people, because they are not linked.', 'settings'],
  skipped: ['A part of what the provider has sent by SCIM could not be stored.', 'settings'],
  groups: ['A group that a rule names was renamed or deleted at the provider.', 'groups'],
};

/** @returns {Part} */
function security() {
  const element = el('div', { class: 'about' });
  let asked = 0;

  async function refresh() {
    // The controller looks at all policies for this.
    if (Date.now() - asked < GAPS_MILLIS) return;
    /** @type {{open: {name: string, text: string, cost: string}[]}} */
    const { open } = await data('gaps', {});
    asked = Date.now();
    const rows = open.map(({ name, text, cost }) => {
      const [summary, page] = GAPS[name] ?? [label(`${name} ${text}`)];
      return el('li', {}, el('details', {}, el('summary', {}, summary),
        el('p', { class: 'muted' }, 'As ', el('code', {}, 'ziti-pekko status'), ` puts it: ${name} ${text}. Closing it costs: ${cost}. `, page ? link(`Open ${page}`, page) : '')));
    });
    const next = rows.length > 0 ? [card('Security', state('warn', `${rows.length} open`), el('ul', { class: 'entries' }, ...rows))] : [];
    // An unfolded entry stays so.
    if (element.textContent !== (next[0]?.textContent ?? '')) element.replaceChildren(...next);
  }

  return { element, refresh };
}

/** @type {(title: string, target: string, value: number, total?: number) => HTMLElement} */
const tile = (title, target, value, total) => el('a', { class: 'card tile', href: address(target) },
  title, el('span', {}, el('b', {}, count(value)), total === undefined ? '' : ` of ${count(total)}`));

/** @type {Record<string, string>} the pages of the kinds of problems */
const PAGES = { controller: 'network', router: 'network', webhook: 'settings', provider: 'settings' };

/** @returns {Part[]} */
export function overview() {
  const router = el('div', { class: 'about' });
  const tiles = el('div', { class: 'tiles' });

  async function refresh() {
    const counts = await data('counts', {});
    update(router, ...(counts.routers > 0 ? [] : [el('div', { class: 'card bar' },
      lines(state('bad', 'This network has no router, so nothing can connect.'), 'Add one with: ziti-pekko invite NAME --router'))]));
    update(tiles,
      tile('Services without warnings', 'services', counts.servicesHosted, counts.services),
      tile('People online', 'people', counts.peopleOnline, counts.people),
      tile('Routers online', 'network', counts.routersOnline, counts.routers),
      tile('Open connections', 'circuits', counts.circuits));
  }

  /** @type {import('../shared/table.js').Column<Api.SnapshotProblem>[]} */
  const columns = [
    ['Name', ({ kind, name }) => (kind === 'service' ? to('service', name) : kind === 'host' ? to('machine', name) : PAGES[kind] ? el('a', { href: address(PAGES[kind]) }, named(name)) : named(name))],
    ['Kind', (row) => muted(label(row.kind))],
    ['Problem', (row) => lines(state('bad', ['service', 'host'].includes(row.kind) ? sentence(`it ${row.text}`) : label(row.text)),
      row.services.total > 0 ? el('span', { class: 'some' }, 'Down with it:', linked('service', row.services)) : '')],
  ];
  return [
    unconfirmedRestores(),
    { element: router },
    warnings(),
    guide(),
    { element: tiles, refresh },
    table({ title: 'Needs attention', source: 'problems', limit: 5, columns }),
    pendingRequests(),
    security(),
    services(FEW_ROWS),
    people(FEW_ROWS),
  ];
}
