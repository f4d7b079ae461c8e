// A person's SSH keys, and how they log in to a machine. The types are records of OwnSsh.java and SshKeyChanges.java.
import { lines, named } from '../shared/cells.js';
import { address, button, el, muted, state, time } from '../shared/dom.js';
import { table } from '../shared/table.js';
import { changes, copyLine, danger, whole } from './parts.js';
import { load, send } from './session.js';

/** @typedef {Api.OwnSshMachineRow} Machine */
/** @typedef {Api.OwnSshLogin} Login */

/** @type {(row: Machine) => HTMLElement} */
const machine = ({ command, alias, fingerprints: { first, total } }) => lines(
  command ? copyLine(command) : state('warn', 'Its address is no valid host name. Tell an administrator.'),
  alias && whole(`With ziti-pekko also: ${alias}`), ...first.map((each) => whole(`Host key ${each}`)),
  total > first.length ? `and ${total - first.length} more` : '');

/** @type {(login: Login, service: string, apps: boolean) => import('./parts.js').Child[]} */
export const sshLogin = (login, service, apps) => [
  login.machine ? machine(login.machine) : el('p', {}, el('a', { 'href': address('machines', { id: login.serviceId }), 'aria-label': `Choose a machine of ${service}` }, 'Choose a machine')),
  login.allowed ? '' : el('p', { class: 'note' }, state('warn', `No host allows the user ${login.user} yet.`)),
  apps ? el('p', { class: 'note' }, 'With OpenZiti’s tunneler, first ', el('a', { href: address('devices') }, 'add your SSH key'), '.') : ''];

/** @type {(id: string) => import('./parts.js').Page} */
export function machines(id) {
  /** @type {import('../shared/table.js').Column<Machine>[]} */
  const columns = [['Connect', (row) => el('div', { class: 'ssh' }, machine(row), row.fingerprints.total > 0 ? '' : state('warn', 'Its owner does not allow this user yet.'))]];
  return { title: 'SSH machines', tab: 'services', parts: [table({ title: 'Machines', source: `services/${id}/machines`, load, hint: 'Search', empty: 'No machine hosts this service yet.', columns })] };
}

/** @returns {import('../shared/table.js').Part[]} */
export function sshKeys() {
  const [adding, removing] = [changes(), changes()];
  adding.element.id = 'key-outcome';
  const key = el('textarea', { 'name': 'key', 'required': '', 'rows': '3', 'autocomplete': 'off', 'spellcheck': 'false', 'aria-describedby': adding.element.id });
  const name = el('input', { name: 'name', maxlength: '100', autocomplete: 'off' });
  const form = el('form', { class: 'card body' }, el('h2', {}, 'Add an SSH key'),
    muted('Only OpenZiti’s tunnelers need one. Paste the line of a file such as ~/.ssh/id_ed25519.pub, which ssh-keygen creates.'),
    el('label', {}, 'Public key', key), adding.element, el('label', {}, 'Name (by default, the key’s comment)', name), el('div', {}, el('button', { type: 'submit' }, 'Add key')));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void adding.run(async () => {
      // A private key never leaves the browser. Its marker is enough for the controller's refusal.
      await send('POST', 'ssh-keys', { key: /PRIVATE KEY|PuTTY-User-Key-File/.exec(key.value)?.[0] ?? key.value, name: name.value });
      form.reset();
      return 'The key is added. It works from all your devices.';
    });
  });

  /** @type {import('../shared/table.js').Column<{id: string, name: string, fingerprint: string, createdAt: string}>[]} */
  const columns = [
    ['Key', (row) => el('div', { class: 'ssh' }, lines(named(row.name || 'No name'), row.fingerprint, time(row.createdAt)))],
    ['Action', (row) => danger(button('Remove', () => void removing.run(async () => {
      await send('DELETE', `ssh-keys/${row.id}`);
      return 'The key is removed. Sessions that are open stay open.';
    }), `Remove ${row.name || row.fingerprint}`)), 'end'],
  ];
  return [table({ title: 'SSH keys', source: 'ssh-keys', load, columns }), removing, { element: form }];
}
