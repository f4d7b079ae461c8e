// What an audit needs: the history's period, and the list of who may reach what.
import { button, bytes, count, el, link, update } from '../shared/dom.js';
import { describe } from '../shared/http.js';
import { data, manage } from './api.js';
import { card, inside } from './cards.js';
import { download, written } from './csv.js';
import { actions, change, command, field, input, p } from './form.js';

const DAY = 86_400;

/** @type {Record<string, (row: Api.AccessExportRow) => string>} */
const COLUMNS = {
  WHO: (row) => row.who,
  KIND: (row) => row.kind,
  ONLY_ON: (row) => row.devices,
  SERVICE: (row) => row.service,
  ADDRESSES: (row) => row.addresses,
  TARGETS: (row) => row.targets,
  EXCEPT: (row) => row.except,
  ALLOWED_BY: (row) => row.allowedBy,
  UNTIL: (row) => row.until,
  POSTURE_CHECKS: (row) => (row.postureChecks ? 'yes' : 'no'),
  THROUGH_SERVICE: (row) => row.through,
  LOCAL_RIGHTS: (row) => row.localRights,
};

/** @type {(seconds: number) => string} */
const worded = (seconds) =>
  seconds % DAY === 0 ? `${count(seconds / DAY)} days` : `${count(Math.round(seconds / 3600))} hours`;

/**
 * Saves all rows as one file, or nothing.
 * @param {HTMLElement} progress
 */
async function save(progress) {
  const text = [written(Object.keys(COLUMNS))];
  let after = '';
  do {
    update(progress, `Read ${count(text.length - 1)} rows…`);
    const page = await data('access', { after });
    text.push(...page.rows.map((row) => written(Object.values(COLUMNS).map((value) => value(row)))));
    after = page.next;
  } while (after);
  download('access.csv', text);
  update(progress, `Saved ${count(text.length - 1)} rows.`);
}

/** @returns {import('../shared/table.js').Part} */
export function audit() {
  const [kept, progress] = [el('div', { class: 'about' }), el('p', { role: 'status' })];
  let saving = false;
  const exporting = button('Export as CSV', () => {
    if (saving) return;
    saving = true;
    save(progress)
      .catch((error) => update(progress, el('span', { class: 'error' }, `Nothing was saved. ${describe(error)}`)))
      .finally(() => (saving = false));
  });

  async function refresh() {
    const { seconds, fixed, maxBytes } = await manage('GET', 'history/period');
    update(
      kept,
      card(
        'History',
        fixed ? '' : actions(['Change', 'history-period', undefined, 'Change how long the history is kept']),
        inside(
          p(
            `It is kept for ${worded(seconds)}${fixed ? ', by the config file' : ''}, and in at most ${bytes(maxBytes)}.`,
          ),
        ),
      ),
    );
  }

  const list = card(
    'Who may reach what',
    exporting,
    inside(
      el('p', { class: 'muted' }, 'One row for each person or machine and each service, with the policy or grant.'),
      progress,
    ),
  );
  return { element: el('div', { class: 'about' }, kept, list), refresh };
}

/** @returns {import('./form.js').Page} */
export function historyPeriod() {
  const control = input('days', { type: 'number', required: '', min: '7', max: '3650' });
  const present = async () => (await manage('GET', 'history/period')).seconds;
  const load = async () => void (control.value = `${Math.round((await present()) / DAY)}`);

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const [days, before] = [Number(control.value), await present()];
    if (days * DAY === before) throw new Error('You have changed nothing.');
    const shorter = days * DAY < before;
    return {
      about: [
        p(`The history is kept for ${worded(days * DAY)}, in place of ${worded(before)}.`),
        p(
          shorter
            ? 'Older records are deleted within a minute, and cannot come back.'
            : 'Records that are gone already do not come back.',
        ),
      ],
      command: command('api', ['PUT', 'history/period'], { field: `days=${days}` }),
      verb: shorter ? 'Delete older records' : 'Save',
      setting: true,
      make: (send) =>
        send('PUT', 'history/period', { days }).then(() => [p('It is saved. ', link('Settings', 'settings'))]),
    };
  }

  return {
    title: 'How long the history is kept',
    tab: 'settings',
    parts: [change([field('Days', control, 'From 7 to 3650.')], prepare, load)],
  };
}
