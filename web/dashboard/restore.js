// A restore that awaits its confirmation: the overview's card, and the form.
import { lines } from '../shared/cells.js';
import { el, label, link, state, time, update } from '../shared/dom.js';
import { manage } from './api.js';
import { actions, change, command, p } from './form.js';
import { item, own, section } from './preview.js';

const unconfirmed = () => manage('GET', 'unconfirmed-restores');

/** @type {(restore: Api.Restore) => HTMLElement} */
const missing = ({ backupAt, restoredAt }) =>
  p('All changes from ', time(backupAt, true), ' to ', time(restoredAt, true), ' are missing.');

/** @returns {import('../shared/table.js').Part} */
export function unconfirmedRestores() {
  const element = el('div', { class: 'about' });

  /** @param {Api.Restore} restore */
  const card = (restore) =>
    el(
      'div',
      { class: 'card bar' },
      lines(state('bad', 'This network was restored from a backup, and serves only administrators.'), missing(restore)),
      actions(['Review the restore', 'confirm-restore']),
    );

  return { element, refresh: async () => update(element, ...(await unconfirmed()).map(card)) };
}

/** @returns {import('./form.js').Page} */
export function confirmRestore() {
  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const restores = await unconfirmed();
    if (restores.length === 0) throw new Error('No restore awaits a confirmation.');
    return {
      about: [
        ...restores.flatMap((restore) => [
          missing(restore),
          ...section(
            'Why ended access may be back',
            restore.reasons.map((reason) => item('warn', own(label(reason)))),
          ),
        ]),
        ...section(
          'Administrators',
          restores[0].administrators.map((name) => item('idle', own(name))),
        ),
        p('Before you confirm, revoke again the people and machines that should not come back.'),
      ],
      command: command('ops', ['confirm-restore']),
      verb: 'Confirm the restore',
      setting: true,
      async make(send) {
        for (const { id } of restores) await send('POST', `unconfirmed-restores/${id}/confirm`, {});
        return [p('The network serves everybody again.'), p(link('Overview', ''))];
      },
    };
  }

  return { title: 'Confirm the restore', tab: '', parts: [change([], prepare)] };
}
