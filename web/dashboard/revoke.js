// The forms of `revoke`.
import { el, link } from '../shared/dom.js';
import { manage } from './api.js';
import { change, command, p } from './form.js';
import { item, own, previewOf, section } from './preview.js';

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
  ...twins.slice(0, MOST_TWINS).map(({ who, name, provider, of }) => p(own(name), ...(provider ? [' at ', own(provider)] : []), ' may be the same person as ', own(of), '. ',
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

/** @type {(credentials: Api.RestoredCredential[]) => string} */
const returning = (credentials) => (credentials.length === 0 ? '' : `These work again: ${credentials.slice(0, MOST_CREDENTIALS)
  .map(({ kind, name, obstacle }) => `${kind} ${name}${obstacle ? ` (not yet: ${obstacle})` : ''}`).join('; ')}${
  credentials.length > MOST_CREDENTIALS ? '; and more' : ''}. To leave out a thief’s, run the command with --dry-run, and then with --without ID.`);

/** @type {(who: string, undo: boolean, name: string) => import('./form.js').Page} */
export const revoke = (who, undo, name) => ({
  title: name || who.replace(/^(person|name):/, ''), kind: undo ? 'Undo a revocation' : 'Revoke', tab: who.startsWith('person:') ? 'people' : 'identities',
  parts: [change([], async () => {
    const report = await previewOf(undo ? 'restore' : 'revoke', { who });
    const identity = report.identityId && /** @type {const} */ (`identities/${encodeURIComponent(report.identityId)}`);
    const restore = (/** @type {Api.Restoration} */ options) =>
      identity ? manage('POST', `${identity}/undo-revocation`, options) : manage('POST', 'people/undo-revocation', { ...options, who: report.who });
    const disable = () => (identity ? manage('POST', `${identity}/revoke`, {}) : manage('POST', 'people/revoke', { who: report.who }));
    const warning = undo ? returning((await restore({ dryRun: true })).credentials.filter(({ leftOut }) => !leftOut)) : '';
    return {
      report: warning ? { ...report, warning: `${report.warning ?? ''} ${warning}`.trim() } : report,
      command: command('revoke', [report.who], { undo }),
      urgent: !undo,
      verb: undo ? 'Undo the revocation' : 'Revoke',
      make: () => (undo ? restore({}).then(({ twins = [], ...rest }) => [
        p('It is undone. Devices that were revoked by themselves stay so, and grants that the revocation has ended do not come back.'),
        ...('waitingPeople' in rest && rest.waitingPeople > 0 ? [p(...approval(report.who, name || report.who))] : []),
        ...twinSection('Still revoked', twins.filter(({ state }) => state === 'revoked'), true),
      ]) : disable().then(shown))
        .then((result) => [...result, p(link('Overview', ''))]),
    };
  })],
});
