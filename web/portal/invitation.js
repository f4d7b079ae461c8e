// The invitation with which OpenZiti's tunneler joins.
import { el, muted, time } from '../shared/dom.js';
import { PERSON } from '../shared/sso.js';
import { action, changes, primary, qrCode } from './parts.js';
import { send } from './session.js';

/** @typedef {Api.OwnDevicesRow} Device */

const KEY = 'ziti-pekko-invitation';

/**
 * The invitation that waits for its device. It outlives its page and a reload, so that coming back does not create another one.
 * @type {Api.OwnDevicesInvitation & {system: string, person: string | null} | undefined}
 */
let open = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') ?? undefined;
let file = '';

export function forgetInvitation() {
  URL.revokeObjectURL(file);
  file = '';
  open = undefined;
  sessionStorage.removeItem(KEY);
}

/** @type {(usual: string, devices: Device[]) => string} */
function freeName(usual, devices) {
  // A new invitation replaces an unused one with its name. Two devices with one name are shown with a suffix.
  const taken = devices.filter(({ state }) => state !== 'invited').map(({ host }) => host.split(' ')[0]);
  let name = usual;
  for (let number = 2; taken.includes(name); number++) name = `${usual}-${number}`;
  return name;
}

/**
 * Asks for the device's name, and then shows its invitation.
 * @param {string} system
 * @param {string} usual the name to propose
 * @param {boolean} phone whether the device can scan a code
 * @param {string} use what to do with the invitation
 */
export function invitation(system, usual, phone, use) {
  const outcome = changes();
  outcome.element.id = 'name-outcome';
  const name = el('input', { 'name': 'name', 'value': usual, 'required': '', 'maxlength': '40', 'autocomplete': 'off', 'autocapitalize': 'none', 'aria-describedby': outcome.element.id });
  const form = el('form', { class: 'inline' }, el('label', {}, 'Name of the device', name), el('button', { type: 'submit' }, 'Create an invitation'));
  const lapsed = el('p', { class: 'warning', role: 'status', hidden: '' }, 'The invitation has expired or was removed. Create another one.');
  const shown = el('div', { class: 'invitation' });

  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void outcome.run(async () => {
      const created = await send('POST', 'devices', { name: name.value.trim() || name.defaultValue });
      forgetInvitation();
      open = { ...created, system, person: sessionStorage.getItem(PERSON) };
      sessionStorage.setItem(KEY, JSON.stringify(open));
      lapsed.hidden = true;
      show();
      shown.querySelector('a')?.focus();
      return '';
    });
  });

  function show() {
    if (open?.person !== sessionStorage.getItem(PERSON)) forgetInvitation();
    form.hidden = open?.system === system;
    shown.hidden = !form.hidden;
    if (!open || shown.hidden) return shown.replaceChildren();
    file ||= URL.createObjectURL(new Blob([open.jwt], { type: 'application/octet-stream' }));
    const save = primary(action('Save the file', file));
    // The app for Windows names the identity after the file, and refuses a name that it has.
    // Android offers the app only for a name whose first dot is that of .jwt.
    save.download = `${location.hostname.replaceAll('.', '-')}-${open.id.slice(-6)}.jwt`;
    shown.replaceChildren(save, el('p', {}, use), phone ? qrCode(open.qr, 'The invitation as a QR code') : '',
      el('p', {}, muted('It works once, until '), time(open.expiresAt), muted('. Whoever uses it joins as you, so share it with nobody.')));
  }
  show();

  /**
   * Returns what takes the devices. Call it before asking for them, because an older list would lack a newer invitation.
   * @returns {(devices: Device[]) => void}
   */
  function watch() {
    const waiting = open;
    return (devices) => {
      name.defaultValue = freeName(usual, devices);
      const row = devices.find(({ id }) => id === waiting?.id);
      if (!waiting || waiting !== open || row?.state === 'invited') return;
      forgetInvitation();
      lapsed.hidden = Boolean(row);
      show();
    };
  }
  return { elements: [lapsed, form, outcome.element, shown], watch };
}
