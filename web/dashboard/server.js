// The cards about the server itself: its backups and its warnings.
import { lines } from '../shared/cells.js';
import { count, el, label, state, time, update } from '../shared/dom.js';
import { data } from './api.js';
import { card, inside } from './cards.js';
import { p } from './form.js';
import { own } from './preview.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/table.js').Part} Part */

/** @type {(content: () => Promise<HTMLElement[]>) => Part} */
function part(content) {
  const element = el('div', { class: 'about' });
  return { element, refresh: async () => update(element, ...(await content())) };
}

/** @type {(name: string, ...value: Child[]) => HTMLElement} */
const fact = (name, ...value) => el('div', {}, el('dt', {}, name), el('dd', {}, ...value));

/** @type {(...text: Child[]) => HTMLElement} */
const hint = (...text) => el('p', { class: 'muted' }, ...text);

/** @type {(found: Api.SettingsBackups) => HTMLElement} */
function backupsCard({ controller, ofCluster, state: { directory, encrypted, latest, problem, schedule } }) {
  if (!schedule) {
    return card(
      'Backups',
      state('warn', 'Off'),
      inside(hint('This is a quickstart, or its config file turns them off.')),
    );
  }
  const verdict = problem ? state('bad', 'Problem') : latest ? state('good', 'Up to date') : state('warn', 'None yet');
  const notes = [
    problem && p('Controller ', own(controller), ' ', own(problem), '.'),
    schedule.sameDisk &&
      hint(
        'They are on the same disk as the data, and would be lost with it. Set backup.directory to a mounted folder.',
      ),
    ofCluster &&
      hint('These are the backups of ', own(controller), '. The overview names any controller whose backups fail.'),
  ].flatMap((note) => (note ? [note] : []));
  return card(
    'Backups',
    verdict,
    el(
      'dl',
      { class: 'facts' },
      fact('Latest', latest ? time(latest, true) : 'None'),
      fact('Next', time(schedule.next, true)),
      fact('Folder', own(directory)),
      fact('Encrypted', encrypted ? 'Yes' : 'No'),
      fact('Kept', `The latest ${count(schedule.keep)}`),
    ),
    ...(notes.length > 0 ? [inside(...notes)] : []),
  );
}

export const backups = () => part(async () => [backupsCard(await data('backups', {}))]);

/** @type {Record<string, string>} */
const KINDS = { config: 'A config file has a mistake', restore: 'Changes are missing after a restore' };

export const warnings = () =>
  part(async () => {
    const rows = (await data('warnings', {})).map(({ kind, text }) =>
      el(
        'li',
        {},
        lines(
          state('warn', KINDS[kind] ?? label(kind)),
          own(kind === 'restore' ? `${text[0].toUpperCase()}${text.slice(1)}.` : text),
        ),
      ),
    );
    return rows.length > 0 ? [card('Warnings', '', el('ul', { class: 'entries' }, ...rows))] : [];
  });
