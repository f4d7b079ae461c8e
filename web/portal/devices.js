// A person's devices. The rows' type is a record of OwnDevices.java.
import { lines, named } from '../shared/cells.js';
import { address, button, el, label, muted, state, time, update } from '../shared/dom.js';
import { table, terms } from '../shared/table.js';
import { action, changes, danger, primary, whole } from './parts.js';
import { NEWS, load, send } from './session.js';
import { sshKeys } from './ssh.js';

/** @typedef {Api.OwnDevicesRow} Device */
/** @typedef {import('../shared/table.js').Column<Device>} Column */
/** @typedef {import('./parts.js').Page} Page */

/** @type {(row: Device) => HTMLElement} */
export const presence = (row) => state(row.state === 'online' ? 'good' : ['expired', 'revoked', 'not allowed'].includes(row.state) ? 'bad' : 'idle',
  row.state === 'not allowed' ? 'Not allowed: your administrator forbids OpenZiti’s tunnelers. Use ziti-pekko.'
    : row.state === 'revoked' ? 'Revoked: only an administrator can restore or remove it.' : label(row.state));

const CAUTION = 'Renew only a device that you still have.';

/** @type {(row: Device) => HTMLElement | string} */
const end = ({ endsAt, state: now }) => (!endsAt ? ''
  : now === 'expired' ? el('span', {}, 'It reaches no service, because its login has expired: ', time(endsAt)) : el('span', {}, 'Login lasts until ', time(endsAt)));

/** @type {(row: Device, outcome: ReturnType<typeof changes>) => HTMLElement} */
function renewal({ id, host }, outcome) {
  const renew = el('button', { 'type': 'button', 'class': 'primary', 'aria-label': `Renew login of ${host}` }, 'Renew login');
  // The second half of a double click could hit the next device, which has moved up.
  renew.addEventListener('click', ({ detail }) => detail < 2 && void outcome.run(async () => {
    await send('POST', `devices/${id}/renew`, {});
    return `The login of ${host} is renewed. If it had expired, the device reconnects by itself, or when you turn its tunneler off and on.`;
  }));
  return renew;
}

/** @type {(outcome: ReturnType<typeof changes>) => Column[]} */
const columns = (outcome) => [
  ['Device', (row) => lines(el('a', { href: address('device', { id: row.id }) }, named(row.host)), row.system && named(row.system), presence(row), end(row), row.endsSoon ? CAUTION : '')],
  ['Action', (row) => (row.endsSoon ? renewal(row, outcome) : action('Open', address('device', { id: row.id }), `Open ${row.host}`)), 'end'],
];

/** @param {ReturnType<typeof changes>} outcome */
export const endingLogins = (outcome) => table({ title: 'Logins to renew', source: 'devices', parameters: { ending: 'true' }, load, columns: columns(outcome) });

/** @type {(me: import('./session.js').Me) => Page} */
export function devices(me) {
  const outcome = changes();
  return {
    title: 'Your devices',
    tab: 'devices',
    parts: [
      { element: el('div', {}, primary(action('Add a device', address('add')))) },
      outcome,
      table({ title: 'Devices', source: 'devices', load, empty: 'No device has joined yet.', columns: columns(outcome) }),
      ...(me.ssh ? sshKeys() : []),
      ],
  };
}

/** @type {Column[]} */
const ABOUT = [
  ['Name', (row) => whole(row.host)],
  ['System', (row) => whole(row.system)],
  ['State', presence],
  ['Added', (row) => time(row.addedAt)],
  ['Login ends', (row) => (row.endsAt ? time(row.endsAt) : '')],
];

/** @type {(id: string, me: import('./session.js').Me) => Page} */
export function device(id, me) {
  const outcome = changes();
  const about = el('dl', { class: 'card facts' });
  const renew = el('div', { class: 'card bar', hidden: '' });
  const question = el('p', { tabindex: '-1' }, 'Its connections close at once. If it is lost or stolen, all your browsers are logged out too, because one may be open on it. '
    + (me.account ? 'Then change your password. ' : 'Then end your sessions at your company’s login. Your next login may need an administrator’s approval. ')
    + 'If you still have it, and it has joined with OpenZiti’s tunneler, delete the identity there too.');
  let removed = false;
  /** @type {(text: string, unused: boolean) => HTMLElement} */
  const removal = (text, unused) => danger(outcome.button(text, async () => {
    await send('DELETE', `devices/${id}?unused=${unused}`);
    removed = true;
    sessionStorage.setItem(NEWS, unused ? 'The device is removed.' : `The device is removed, and your browsers are logged out.${me.account ? ' Log in, and change your password.' : ''}`);
    // Back must not lead to the page of a device that is gone.
    location.replace(address('devices'));
    return '';
  }));
  /** @type {(asks: boolean) => void} */
  const ask = (asks) => {
    [remove.hidden, confirm.hidden] = [asks, !asks];
    (asks ? question : remove.querySelector('button'))?.focus();
  };
  const confirm = el('div', { class: 'card bar', hidden: '' }, question, removal('Remove as lost or stolen', false), removal('Remove: I still have it', true), button('Cancel', () => ask(false)));
  // The second half of a double click would answer the question.
  confirm.addEventListener('click', (event) => event.detail > 1 && event.stopPropagation(), { capture: true });
  const remove = el('div', { class: 'card bar' }, el('p', {}, 'Lost, or no longer in use?'), danger(button('Remove', () => ask(true))));
  const naming = changes();
  naming.element.id = 'name-outcome';
  const name = el('input', { 'name': 'name', 'maxlength': '40', 'autocomplete': 'off', 'autocapitalize': 'none', 'aria-describedby': naming.element.id });
  const form = el('form', { class: 'card body', hidden: '' },
    el('div', { class: 'inline' }, el('label', {}, 'Name this device', name), el('button', { type: 'submit' }, 'Save')), naming.element,
    muted('For example work-laptop. Administrators and approvers see it beside your name. Without one, the device keeps the name with which it joined.'));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void naming.run(async () => {
      await send('POST', `devices/${id}/name`, { name: name.value });
      return name.value.trim() ? 'The name is saved.' : 'The name is removed.';
    });
  });

  async function refresh() {
    if (removed) return;
    /** @type {Device} */
    const row = await send('GET', `devices/${id}`);
    update(about, ...terms(ABOUT, row));
    name.defaultValue = row.chosen ?? '';
    form.hidden = row.chosen === null;
    renew.hidden = !row.endsAt;
    update(renew, el('p', {}, ...(row.state === 'expired' ? [end(row), '. '] : []), CAUTION), renewal(row, outcome));
    remove.hidden = row.state === 'revoked' || !confirm.hidden;
  }
  return { title: 'Device', tab: 'devices', parts: [{ element: about, refresh }, { element: renew }, outcome, { element: form }, { element: remove }, { element: confirm }] };
}
