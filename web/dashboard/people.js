// The pages of people and identities. The rows' types are the records of PeopleTables.java.
import { lines, named } from '../shared/cells.js';
import { address, count, el, label, muted, state, time } from '../shared/dom.js';
import { accessOf, grants } from './access.js';
import { contact, presence, tags, to } from './cells.js';
import { actions } from './form.js';
import { historyOf } from './history.js';
import { facts, table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {import('./cells.js').Contact} Contact */
/** @typedef {{name: string, displayName: string, email: string, provider: string, state: string, groups: Names, devices: number, online: number, contact: Contact}} Person */
/** @typedef {{name: string, displayName: string, person: string, roles: Names, admin: boolean, enrollment: string, state: string, system: string, software: string, contact: Contact, loginEnds: string | null}} Identity */

/** @type {(text: string) => HTMLElement} */
const reported = (text) => (text ? named(text) : muted('–'));

/** @type {(row: Identity) => boolean} */
const isPending = (row) => /^(token|not) /.test(row.enrollment);

/** @type {(row: Identity) => HTMLElement} */
function status(row) {
  if (row.state !== 'disabled' && isPending(row)) return state('warn', label(row.enrollment));
  return row.state !== 'disabled' && row.loginEnds && Date.parse(row.loginEnds) < Date.now() ? state('warn', 'Login expired') : presence(row.state);
}

/** @type {Column<{contact: Contact}>} */
const CONTACT = ['Last contact', (row) => contact(row.contact)];

/** @type {Column<Person>[]} */
const PERSON = [
  ['Status', (row) => presence(row.state)],
  ['Groups', (row) => tags(row.groups)],
];

/** @type {Column<Identity>} */
const NAME = ['Name', (row) => lines(to('identity', row.name, row.displayName), row.admin ? 'Administrator' : '')];

/** @type {Column<Identity>[]} */
const DEVICE = [
  ['Status', status],
  ['System', (row) => reported(row.system)],
  ['Version', (row) => reported(row.software)],
  CONTACT,
];

/** @type {Column<Identity>} */
const ROLES = ['Roles', (row) => tags(row.roles)];

/**
 * @param {number} limit
 * @param {string} [group] only its members
 */
export function people(limit, group) {
  /** @type {Column<Person>[]} */
  const columns = [
    ['Name', (row) => lines(to('person', row.name), row.displayName && named(row.displayName))],
    ...PERSON,
    ['Devices', (row) => (row.devices > 0 ? `${count(row.online)} of ${count(row.devices)} online` : muted('None'))],
    CONTACT,
  ];
  const empty = group ? 'No members.' : 'No people yet. Invite them, or let them join with: ziti-pekko sso add';
  return table({ title: 'People', source: 'people', parameters: group ? { group } : {}, limit, hint: 'Search by name or group', empty, columns });
}

export function groups() {
  /** @type {Column<{name: string, displayName: string, people: number, services: Names}>[]} */
  const columns = [
    ['Name', (row) => lines(el('a', { href: address('group', { name: row.name }) }, named(row.name)), row.displayName !== row.name && row.displayName ? named(row.displayName) : '')],
    ['People', (row) => count(row.people)],
    ['Named by the Dial policies of', (row) => tags(row.services)],
  ];
  return table({ title: 'Groups', source: 'groups', hint: 'Search by name', empty: 'No groups yet. They come with people’s logins and invitations, or by SCIM.', columns });
}

/** @param {number} limit */
export const identities = (limit) =>
  table({ title: 'Identities', source: 'identities', limit, hint: 'Search by name or #role', empty: 'No identities.', columns: [NAME, ...DEVICE, ROLES] });

/** @param {string} person */
export function onePerson(person) {
  /** @type {Column<Person>[]} */
  const about = [
    ...PERSON,
    CONTACT,
    ['Joins by', (row) => (row.provider ? lines('SSO', named(row.provider)) : 'Invitation')],
    ['Display name', (row) => row.displayName && named(row.displayName)],
    ['E-mail', (row) => (row.email && row.email !== row.name ? named(row.email) : '')],
  ];
  /** @type {Column<Identity>} */
  const login = ['Login ends', (row) => (row.loginEnds ? time(row.loginEnds) : muted('–'))];
  const who = `person:${person}`;
  /** @type {(row: Person) => HTMLElement} */
  const changes = (row) => (row.state === 'revoked'
    ? actions(['Undo the revocation', 'restore', { who }], ['Revoke again', 'revoke', { who }])
    : actions(['Grant access', 'grant', { who }], ['Invite a device', 'invite-person', { name: person }], ['Revoke', 'revoke', { who }]));
  return [
    facts('person', { person }, about, changes),
    table({ title: 'Devices', source: 'identities', parameters: { person }, empty: 'No devices.', columns: [NAME, ...DEVICE, login] }),
    grants({ person }),
    ...accessOf({ person }),
    historyOf({ person }),
  ];
}

/** @param {string} identity */
export function oneIdentity(identity) {
  /** @type {Column<Identity>[]} */
  const about = [
    ['Device of', (row) => row.person && to('person', row.person)],
    ...DEVICE,
    ['Enrollment', (row) => (isPending(row) ? '' : label(row.enrollment))],
    ['Login ends', (row) => (row.loginEnds ? time(row.loginEnds) : '')],
    ['Rights', (row) => (row.admin ? 'Administrator' : '')],
    ROLES,
  ];
  const who = `name:${identity}`;
  /** @type {(row: Identity) => HTMLElement} */
  function changes(row) {
    if (row.state === 'disabled') return actions(['Undo the revocation', 'restore', { who }], ['Revoke again', 'revoke', { who }]);
    /** @type {Parameters<typeof actions>} */
    const token = isPending(row) && !row.person ? [['New token', 'invite-machine', { name: identity }]] : [];
    return actions(...token, ['Grant access', 'grant', { who }], ['Revoke', 'revoke', { who }]);
  }
  return [facts('identity', { identity }, about, changes), grants({ identity }), ...accessOf({ identity }), historyOf({ device: identity })];
}
