// The forms of `revoke`.
import { el, label, link, time } from '../shared/dom.js';
import { data, manage } from './api.js';
import { change, command, p } from './form.js';
import { item, own, section } from './preview.js';

/** @typedef {Api.RevocationReceiptNode} Confirmation */
/** @typedef {Api.RevocationReceipt & Partial<Pick<Api.IdentitySummary, 'person' | 'freshLogin' | 'needsApproval'>> & {provider?: string | null, twins?: Api.LikelyTwin[]}} Receipt */

const MOST_CONNECTIONS = 100;
const MOST_CREDENTIALS = 30;
const MOST_TWINS = 20;

/** @type {(kind: string, all: Confirmation[]) => HTMLElement[]} */
function nodes(kind, all) {
  const others = all.filter(({ state }) => state !== 'confirmed');
  return all.length === 0 ? [] : [
    item(others.some(({ state }) => state === 'unconfirmed') ? 'bad' : 'good', `${kind}: ${all.length - others.length} of ${all.length} confirmed`),
    ...others.map(({ name, state, reason }) => item(state === 'unconfirmed' ? 'bad' : 'idle', own(name), `: ${state}`, reason && `, ${reason}`)),
  ];
}

/** @type {(title: string, twins: Api.LikelyTwin[], undo: boolean) => HTMLElement[]} */
const twinSection = (title, twins, undo) => (twins.length === 0 ? [] : [
  el('h3', {}, title),
  ...twins.slice(0, MOST_TWINS).map(({ who, name, provider, of }) => p(who.startsWith('name:') ? 'The machine ' : '', own(name), ...(provider ? [' at ', own(provider)] : []), ' may be the same person as ', own(of), '. ',
    link(undo ? 'Undo that revocation too' : 'Revoke them too', undo ? 'restore' : 'revoke', { who, name }))),
  ...(twins.length > MOST_TWINS ? [p(`And ${twins.length - MOST_TWINS} more.`)] : []),
]);

/** @type {(who: string, name: string) => import('../shared/dom.js').Child[]} */
const approval = (who, name) => ['The provider cannot prove a fresh login, so the browsers and new devices of ', own(name), ' need ', link('your approval', 'approve-person', { who, name }), '. '];

/** @param {Receipt} receipt */
const shown = ({ complete, connections, routers, controllers, sshHosts = [], provider, person, freshLogin, needsApproval, twins = [] }) => [
  p(complete ? 'The revocation is in force.' : 'The revocation is stored, but unconfirmed nodes may not apply it until they catch up. Repair or stop them, then revoke again.'),
  ...twinSection('Not revoked', twins.filter(({ state }) => state !== 'revoked'), false),
  ...section('Receipt', [...nodes('Routers', routers), ...nodes('Controllers', controllers), ...nodes('SSH hosts', sshHosts)]),
  ...section('Connections', [
    ...[...connections].sort((one, other) => Number(one.closed) - Number(other.closed)).slice(0, MOST_CONNECTIONS)
      .map((each) => item(each.closed ? 'good' : 'bad', own(each.identityDisplayName), ' with ', own(each.service), each.closed ? ': closed' : ': may be open')),
    ...(connections.length > MOST_CONNECTIONS ? [item('idle', `And ${connections.length - MOST_CONNECTIONS} more`)] : []),
  ], 'None was open.'),
  ...(provider && person
    ? [p(...(freshLogin ? ['Joining now needs a fresh login at ', own(provider), '. '] : []),
        ...(needsApproval ? approval(`person:${person}`, person) : []),
        'If the device was stolen, this is not enough: the thief may know the password, or have added a device. ',
        link('Revoke its owner', 'revoke', { who: `person:${person}` }),
        ', and end their sessions at the provider.')]
    : []),
];

/** @type {Record<string, string>} Their names are a hash and the word of a protocol. */
const UNNAMED = { 'certificate': 'A certificate', 'enrollment token': 'An unused invitation' };

/** @type {(credentials: Api.RestoredCredential[]) => HTMLElement[]} */
const returning = (credentials) => (credentials.length === 0 ? [] : [
  ...section('These work again', [
    ...credentials.slice(0, MOST_CREDENTIALS).map(({ kind, name, since, obstacle }) =>
      item('warn', ...(UNNAMED[kind] ? [UNNAMED[kind]] : [`${label(kind)}: `, own(name)]), ', from ', time(since), obstacle ? ` (not yet: ${obstacle})` : '')),
    ...(credentials.length > MOST_CREDENTIALS ? [item('warn', 'And more')] : []),
  ]),
  p('If one of them may be a thief’s, use the command below instead. Its help tells how to leave that one out.'),
]);

/** @type {(who: string, undo: boolean, name: string) => import('./form.js').Page} */
export const revoke = (who, undo, name) => ({
  title: name || who.replace(/^(person|name):/, ''), kind: undo ? 'Undo a revocation' : 'Revoke', tab: who.startsWith('person:') ? 'people' : 'identities',
  parts: [change([], async () => {
    const { who: found, identityId } = await data('lookup', { who });
    const identity = identityId && /** @type {const} */ (`identities/${encodeURIComponent(identityId)}`);
    const restore = (/** @type {Caller<ManagementRoutes>} */ send, /** @type {Api.Restoration} */ options) =>
      identity ? send('POST', `${identity}/undo-revocation`, options) : send('POST', 'people/undo-revocation', { ...options, who: found });
    const disable = (/** @type {Caller<ManagementRoutes>} */ send) => (identity ? send('POST', `${identity}/revoke`, {}) : send('POST', 'people/revoke', { who: found }));
    return {
      about: undo ? returning((await restore(manage, { dryRun: true })).credentials.filter(({ leftOut }) => !leftOut)) : [],
      command: command('revoke', [found], { undo }),
      progress: undo ? undefined : 'Waiting for the routers and controllers to confirm. A silent one takes longest…',
      urgent: !undo,
      verb: undo ? 'Undo the revocation' : 'Revoke',
      make: (send) => (undo ? restore(send, {}).then(({ twins = [], ...rest }) => [
        p('It is undone. Devices that were revoked by themselves stay so, and grants that the revocation has ended do not come back.'),
        ...('waitingPeople' in rest && rest.waitingPeople > 0 ? [p(...approval(found, name || found))] : []),
        ...twinSection('Still revoked', twins.filter(({ state }) => state === 'revoked'), true),
      ]) : disable(send).then(shown))
        .then((result) => [...result, p(link('Overview', ''))]),
    };
  })],
});
