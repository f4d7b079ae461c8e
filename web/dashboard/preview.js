// What a change does.
import { count, el, state, time } from '../shared/dom.js';
/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {Pick<Api.Affected, 'first' | 'count'>} Who */
/** @typedef {Partial<Pick<Api.RecentUse, 'text'>> & {who: Who}} Use */
/** @typedef {Api.AccessChange} Effect */
/** @typedef {Api.Finding} Finding */
/** @typedef {Partial<Pick<Api.Plan, 'access' | 'connections' | 'lifted' | 'liftedByGrants' | 'recordedUse'> & Pick<Api.Preview, 'warnings'>> & {grants?: {items: (Api.PreviewGrant & Partial<Api.PlanGrant>)[], count?: number}}} Report */

/** @type {[effect: keyof Api.PlanAccess | 'lifted' | 'liftedByGrants', tone: 'good' | 'warn' | 'bad', before: string, after: string][]} */
const EFFECTS = [
  ['loses', 'bad', 'may no longer', ''],
  ['gains', 'good', 'may', ''],
  ['needsPosture', 'warn', 'must now pass a posture check to', ''],
  ['skipsPosture', 'warn', 'may now', ' without a posture check'],
  ['lacksRouter', 'warn', 'cannot', ' yet: no router in common'],
  ['lifted', 'warn', 'may', ' unverified and without a trusted router, so a hostile router could pose as them'],
  ['liftedByGrants', 'warn', 'may', ' unverified and without a trusted router, so a hostile router could pose as them until a grant expires'],
];

/** @type {(text: string) => HTMLElement} */
export const own = (text) => el('bdi', {}, text);

/** @type {(first: string[], total: number) => Child[]} */
const names = (first, total) => [...first.flatMap((name) => [', ', own(name)]).slice(1), total > first.length ? ` and ${count(total - first.length)} more` : ''];

/** @type {(tone: 'good' | 'warn' | 'bad' | 'idle', ...text: Child[]) => HTMLElement} */
export function item(tone, ...text) {
  const marked = state(tone, '');
  marked.append(el('span', {}, ...text));
  return el('li', {}, marked);
}

/** @type {(title: string, items: HTMLElement[], none?: string) => HTMLElement[]} */
export function section(title, items, none) {
  if (items.length === 0 && !none) return [];
  return [el('h3', {}, title), items.length > 0 ? el('ul', {}, ...items) : el('p', {}, none ?? '')];
}

/** @type {(use?: Use) => string} */
const note = (use) => (use?.text ? ` (${use.text})` : '');

/** @param {Report} report */
function access(report) {
  return EFFECTS.flatMap(([name, tone, before, after]) => {
    const { pairs, groups } = (name === 'lifted' || name === 'liftedByGrants' ? report[name] : report.access?.[name]) ?? { pairs: 0, groups: [] };
    const unlisted = groups.reduce((left, group) => left - group.identityCount * group.serviceCount, pairs);
    return [
      ...groups.flatMap((group) => [...(group.use ?? [{ who: group.who ?? { first: group.identities, count: group.identityCount } }]).map((part) => item(tone, ...names(part.who.first, part.who.count),
        ` ${before} ${group.type === 'Dial' ? 'reach' : 'host'} `, ...names(group.services, group.serviceCount), after, note(part))),
        ...(group.afterPosture ? [item('warn', ...names(group.afterPosture, 0), ' only on devices that pass the posture checks')] : []),
        ...(group.stillOpen ?? []).map(({ text }) => item('warn', `But ${group.identityCount === 1 ? 'they' : 'some or all of them'} may still reach ${text}`))]),
      ...(unlisted > 0 ? [item(tone, `And likewise ${count(unlisted)} more pairs of user and service`)] : []),
    ];
  });
}

/** @param {Api.RecordedUse} use */
function recorded({ service, period, connections, refusedCount, refused, changing, gaps }) {
  const kept = changing.length === 0 ? 'None would be refused.' : 'The next ones may be refused.';
  const verdict = refusedCount === 0 ? kept : `Destinations that would be refused: ${count(refusedCount)}.`;
  return [
    item(refusedCount + changing.length === 0 ? 'good' : 'bad', 'Connections to ', own(service), ` in ${period}: ${count(connections)}. ${verdict}`),
    ...refused.map(({ destination, who }) => item('bad', ...names(who.first, who.count), ' could no longer reach ', own(destination))),
    ...changing.map((machine) => item('bad', machine)),
    ...gaps.map((gap) => item('warn', gap)),
  ];
}

/**
 * The sentences of a preview that an administrator agrees to. Connections and use are left out, because they change all the time.
 * @param {Report} report
 */
export function sentences(report) {
  const lasting = JSON.parse(JSON.stringify(report, (key, value) => (key === 'use' ? undefined : value)));
  return effects({ ...lasting, connections: { count: 0, groups: [] }, recordedUse: [] })
    .flatMap((part) => [...part.querySelectorAll('li')]);
}

/** @param {Report} report */
export function effects(report) {
  const warnings = [...new Set((report.warnings ?? []).map(({ message }) => message))];
  const { groups, count: closing } = report.connections ?? { groups: [], count: 0 };
  const unlisted = groups.reduce((left, group) => left - group.count, closing);
  // A grant that stays matters only beside a loss, which it may undo.
  const grants = report.grants?.items.filter((grant) => grant.ends || grant.shortenedTo || (report.access?.loses.pairs ?? 0) > 0);
  const holders = new Map(grants?.map((grant) => [JSON.stringify([grant.holder, grant.service, grant.ends]), grant]));
  return [
    ...section('Warnings', warnings.map((text) => item('warn', text))),
    ...section('Access', [
      ...access(report),
      ...[...holders.values()].map((grant) => item(grant.ends || grant.shortenedTo ? 'bad' : 'idle',
        own(grant.holder.replace(/^person:/, '')), grant.ends ? ' loses the grant for ' : ' keeps a grant for ', own(grant.service),
        ...(grant.shortenedTo ? [' only until ', time(grant.shortenedTo)] : []), note(grant.use?.[0]))),
    ], 'The policies give everybody the same services as before.'),
    ...section('Recorded use', (report.recordedUse ?? []).flatMap(recorded)),
    ...section('Connections that will close', [
      ...groups.map((group) => item('bad', `${count(group.count)} from `, own(group.identityDisplayName ?? 'a router'), ' to ', own(group.service))),
      ...(unlisted > 0 ? [item('bad', `And ${count(unlisted)} more`)] : []),
    ], 'None.'),
  ];
}


