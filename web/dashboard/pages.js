// Which page an address names.
import { el, label, link, muted, time } from '../shared/dom.js';
import { grants } from './access.js';
import { approvePerson } from './approve.js';
import { to } from './cells.js';
import { connections } from './connections.js';
import { cutOut, narrow } from './destinations.js';
import { answer, question } from './explain.js';
import { expose, unexpose } from './expose.js';
import { actions } from './form.js';
import { decide, end, extend, grant } from './grants.js';
import { wholeHistory } from './history.js';
import { giveAccount, inviteMachine, invitePerson } from './invite.js';
import { allDevices, identities, machines, oneIdentity } from './machines.js';
import { editGroups, editRoles } from './members.js';
import { links, network } from './network.js';
import { overview } from './overview.js';
import { groups, oneGroup, onePerson, people } from './people.js';
import { policies } from './policies.js';
import { pendingRequests } from './requests.js';
import { confirmRestore } from './restore.js';
import { renameMachine, retireMachine } from './retire.js';
import { revoke } from './revoke.js';
import { oneService, services } from './services.js';
import { settingsPage } from './settings.js';
import { table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */

const ROWS = 25;

/** @type {Record<string, Parameters<typeof actions>[0]>} */
const ADD = { service: ['Expose a service', 'expose'], machine: ['Invite a machine', 'invite-machine'], person: ['Invite a person', 'invite-person'], account: ['Give an account', 'account'] };

function refusals() {
  /** @type {Column<{identity: string, displayName: string, service: string, reason: string, at: string}>[]} */
  const columns = [
    ['Time', (row) => time(row.at, true)],
    ['Who', (row) => to('identity', row.identity, row.displayName)],
    ['Service', (row) => (row.service ? to('service', row.service) : muted('Login'))],
    ['Reason', (row) => label(row.reason)],
    ['Why', ({ identity, service }) => link('Explain', 'explain', { identity, service }), 'end'],
  ];
  return table({ title: 'Recent refusals at this controller', source: 'refusals', hint: 'Search by name or reason', empty: 'This controller has seen no refusal since it started.', columns });
}

/**
 * @param {string} name
 * @param {URLSearchParams} parameters
 * @returns {import('./form.js').Page} with the `kind` if the title is an entity's name
 */
export function page(name, parameters) {
  const [router, service, identity, title, who, id] = ['router', 'service', 'identity', 'name', 'who', 'id'].map((key) => parameters.get(key) ?? '');
  switch (name) {
    case 'services': return { title: 'Services', tab: name, parts: [{ element: actions(ADD.service) }, services(ROWS)] };
    case 'service': return { title, kind: 'Service', tab: 'services', parts: oneService(title) };
    case 'people': return { title: 'People', tab: name, parts: [{ element: actions(ADD.person, ADD.account) }, people(ROWS)] };
    case 'person': return { title, kind: 'Person', tab: 'people', parts: onePerson(title) };
    case 'machines': return { title: 'Machines', tab: name, parts: [{ element: actions(ADD.machine) }, machines(ROWS), allDevices(ROWS)] };
    case 'identities': return { title: 'All identities', tab: name, parts: [identities(ROWS)] };
    case 'policies': return { title: 'Policies', tab: name, parts: policies() };
    case 'circuits': return { title: 'Open connections', tab: name, parts: [connections()] };
    case 'machine': case 'device': case 'identity': return { title, kind: 'Machine', tab: 'identities', parts: oneIdentity(title) };
    case 'groups': return { title: 'Groups', tab: name, parts: [groups()] };
    case 'group': return { title, kind: 'Group', tab: 'groups', parts: oneGroup(title) };
    case 'grants': return { title: 'Requests and grants', tab: name, parts: [{ element: actions(['Grant access', 'grant']) }, pendingRequests(), grants({}, 'No grants.')] };
    case 'activity': return { title: 'Activity', tab: name, parts: wholeHistory(parameters) };
    case 'expose': return expose(service);
    case 'unexpose': return unexpose(service);
    case 'cut-out': return cutOut(service, title);
    case 'narrow': return narrow(service);
    case 'rename-machine': return renameMachine(title);
    case 'retire-machine': return retireMachine(title);
    case 'invite-machine': return inviteMachine(title);
    case 'account': return giveAccount(title, parameters.has('reset'));
    case 'invite-person': return invitePerson(title);
    case 'edit-groups': return editGroups(title);
    case 'edit-roles': return editRoles(title);
    case 'grant': return grant(who, service);
    case 'extend': return extend(who, service, id);
    case 'end': return end(who, service, id);
    case 'approve': case 'deny': return decide(name, id);
    case 'approve-person': return approvePerson(who, title);
    case 'revoke': case 'restore': return revoke(who, name === 'restore', title);
    case 'confirm-restore': return confirmRestore();
    case 'refusals': return { title: 'Refusals', tab: name, parts: [question(), refusals(), { element: el('p', {}, link('The refusals at all controllers, with those of company logins', 'activity', { result: 'refused,failed' })) }] };
    case 'explain': return { title: 'Explain', tab: 'refusals', parts: [question(identity, service), ...(identity ? [answer(identity, service)] : [])] };
    case 'network': return { title: 'Routers and controllers', tab: 'network', parts: network() };
    case 'links': return { title: router || 'Links', kind: router && 'Router', tab: 'network', parts: links(router) };
    default: return settingsPage(name, title) ?? { title: 'Overview', tab: '', parts: overview() };
  }
}
