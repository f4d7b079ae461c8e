// The forms for a person's groups and a machine's roles.
import { data, manage } from './api.js';
import { to } from './cells.js';
import { change, command, field, p } from './form.js';
import { picker } from './picker.js';
import { own } from './preview.js';

/** @typedef {import('./form.js').Page} Page */

/** @type {(before: string[], after: string[]) => void} */
function checkChanged(before, after) {
  if (before.length === after.length && before.every((name) => after.includes(name))) throw new Error('You have changed nothing.');
}

/**
 * Applies only the user's own edits, so that those of others stay.
 * @type {(loaded: string[], edited: string[], present: string[]) => string[]}
 */
const merged = (loaded, edited, present) => [...new Set([
  ...present.filter((name) => edited.includes(name) || !loaded.includes(name)),
  ...edited.filter((name) => !loaded.includes(name)),
])];

/** @type {(name: string) => Page} */
export function editGroups(name) {
  const groups = picker('localGroups', ['group'], { many: true, fresh: true, bare: true, placeholder: 'Add a group' });
  const others = p();
  others.hidden = true;
  let id = '';
  /** @type {string[]} */
  let loaded = [];

  /** @type {() => Promise<{groups: string[], localGroups: string[], providerId: string | null}>} */
  const read = () => manage('GET', `people/${encodeURIComponent(id)}`);

  async function load() {
    ({ id } = await data('person', { person: name }));
    const person = await read();
    const provided = person.groups.filter((group) => !person.localGroups.includes(group));
    groups.set(loaded = person.localGroups);
    others.append('These groups come from the company login, and stay: ', own(provided.join(', ')), '.');
    others.hidden = provided.length === 0;
  }

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const person = await read();
    const localGroups = merged(loaded, await groups.values(), person.localGroups);
    checkChanged(person.localGroups, localGroups);
    const { who } = await data('lookup', { who: `person:${id}` });
    return {
      command: command('update person', [who.replace(/^person:/, '')], { group: localGroups.join(',') }),
      verb: 'Apply',
      make: (send) => send('PATCH', `people/${encodeURIComponent(id)}`, { localGroups }).then(() => [p('It is saved. Open ', to('person', name))]),
    };
  }

  const fields = [field('Groups', groups.element, 'All their devices reach what these groups may reach.'), others];
  return { title: name, kind: 'Change groups', tab: 'people', parts: [change(fields, prepare, load, true)] };
}

/** @type {(name: string) => Page} */
export function editRoles(name) {
  const roles = picker('roleAttributes', ['role'], { many: true, fresh: true, bare: true, placeholder: 'Add a role' });
  let id = '';
  /** @type {string[]} */
  let loaded = [];

  /** @type {() => Promise<string[]>} */
  const read = async () => (await manage('GET', `identities/${id}`)).roleAttributes ?? [];

  async function load() {
    id = encodeURIComponent((await data('identity', { identity: name })).id);
    roles.set(loaded = await read());
  }

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const present = await read();
    const roleAttributes = merged(loaded, await roles.values(), present);
    checkChanged(present, roleAttributes);
    return {
      command: command('update identity', [name], { 'role-attributes': roleAttributes.join(',') }),
      verb: 'Apply',
      make: (send) => send('PATCH', `identities/${id}`, { roleAttributes }).then(() => [p('It is saved. Open ', to('machine', name))]),
    };
  }

  const fields = [field('Roles', roles.element, 'A service can name a role, in place of each machine that hosts or reaches it.')];
  return { title: name, kind: 'Change roles', tab: 'machines', parts: [change(fields, prepare, load, true)] };
}
