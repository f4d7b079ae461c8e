// The pages of people and groups. The rows' types are the records of PeopleTables.java.
import { lines, named } from '../shared/cells.js';
import { count, muted } from '../shared/dom.js';
import { accessOf, grants } from './access.js';
import { data } from './api.js';
import { contact, linked, ownersPresence, to } from './cells.js';
import { useOf } from './chart.js';
import { connections } from './connections.js';
import { actions } from './form.js';
import { historyOf } from './history.js';
import { devices } from './machines.js';
import { policiesOf } from './policies.js';
import { facts, table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {Api.PeopleTablesPersonRow} Person */
/** @typedef {Api.PeopleTablesGroupRow} Group */

/** @type {Column<Person>[]} */
const PERSON = [
  ['Status', ownersPresence],
  ['Groups', (row) => linked('group', row.groups)],
  ['Devices', (row) => (row.devices > 0 ? `${count(row.online)} of ${count(row.devices)} online` : muted('None'))],
  ['Last contact', (row) => (row.devices === 0 && !row.contact.at ? muted('–') : contact(row.contact))],
];

/** @type {Column<Group>[]} */
const GROUP = [['Members', (row) => count(row.people)], ['May reach', (row) => linked('service', row.services)]];

/** @type {(row: Group) => HTMLElement | string} */
const fullName = (row) => (row.displayName && row.displayName !== row.name ? named(row.displayName) : '');

/** @type {(row: Person) => string} */
const rights = ({ admin, localRights }) => [admin ? 'Administrator' : '', localRights && `Is ${localRights}`].filter(Boolean).join('. ');

/**
 * @param {number} limit
 * @param {string} [group] only its members
 */
export function people(limit, group) {
  /** @type {Column<Person>[]} */
  const columns = [['Name', (row) => lines(to('person', row.name), row.displayName && named(row.displayName), rights(row), row.lacksSetup ? 'Has not set up their account' : '', row.needsApproval ? 'Needs an approval' : '')], ...PERSON];
  const empty = group ? 'No members.' : 'No people yet. Invite them, or connect your company’s login under Settings.';
  return table({ title: 'People', source: 'people', nouns: group ? ['member', 'members'] : ['person', 'people'], parameters: group ? { group } : {}, limit, hint: 'Search by name or group', empty, columns });
}

export function groups() {
  /** @type {Column<Group>[]} */
  const columns = [['Name', (row) => lines(to('group', row.name), fullName(row), row.admin ? 'Admin group' : '')], ...GROUP];
  return table({ title: 'Groups', source: 'groups', nouns: ['group', 'groups'], hint: 'Search by name', empty: 'No groups yet. They come with people’s logins and invitations, or by SCIM.', columns });
}

/** @param {string} group */
export const oneGroup = (group) => [facts('group', { group }, [...GROUP, ['Name at the provider', fullName], ['Rights', (row) => (row.admin ? 'Its members with a company login administer this network.' : '')]]), policiesOf(group), people(25, group)];

/** @param {string} person */
export function onePerson(person) {
  /** @type {Column<Person>[]} */
  const about = [
    ...PERSON,
    ['Joins by', (row) => (row.provider ? lines(row.account ? 'Account' : 'SSO', named(row.provider), row.lacksSetup ? 'Not set up yet' : '', row.needsApproval ? 'Browsers and new devices need an approval' : '') : 'Invitation')],
    ['Rights', rights],
    ['Full name', (row) => row.displayName && named(row.displayName)],
    ['E-mail', (row) => (row.email && row.email !== row.name ? named(row.email) : '')],
  ];
  /** @type {(row: Person) => HTMLElement} */
  const changes = (row) => {
    // A name may fit two people, so forms get the id.
    const own = { who: `person:${row.id}`, name: person };
    /** @type {Parameters<typeof actions>[0]} */
    const reset = ['Reset the account', 'account', { name: person, reset: 'true' }];
    /** @type {Parameters<typeof actions>} */
    const approve = row.needsApproval ? [['Approve logins', 'approve-person', own]] : [];
    return row.state === 'revoked'
      ? actions(['Undo the revocation', 'restore', own], ['Revoke again', 'revoke', own])
      : actions(...approve, ['Grant access', 'grant', { who: row.who }], ['Change groups', 'edit-groups', { name: person }], ['Invite a device', 'invite-person', { name: person }], ...(row.account ? [reset] : []), ['Revoke', 'revoke', own]);
  };
  const { dial, bind } = accessOf({ person });
  const byId = { person };
  /** @type {(part: import('../shared/table.js').Part) => import('../shared/table.js').Part} */
  const identified = (part) => ({
    ...part,
    async refresh() {
      if (byId.person === person) byId.person = (await data('person', { person })).id;
      await part.refresh?.();
    },
  });
  return [facts('person', { person }, about, changes), identified(useOf(byId)), dial, devices(person), grants({ person }), bind, connections({ person }), identified(historyOf(byId))];
}
