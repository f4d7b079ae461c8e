// The forms that rename and retire a machine.
import { link } from '../shared/dom.js';
import { data } from './api.js';
import { to } from './cells.js';
import { Mistake, change, command, field, input, p } from './form.js';
import { find } from './invite.js';
import { own } from './preview.js';

/** @typedef {import('./form.js').Page} Page */

/** @type {(machine: string) => Promise<`identities/${string}`>} */
async function pathOf(machine) {
  const { identityId } = await data('lookup', { who: `name:${machine}` });
  if ((await data('identity', { identity: machine })).kind !== 'machine')
    throw new Error(`'${machine}' is no machine.`);
  return `identities/${encodeURIComponent(identityId ?? '')}`;
}

/** @type {(machine: string) => Page} */
export function renameMachine(machine) {
  const control = input('name', { required: '', value: machine });

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const name = control.value.trim();
    if (name === machine) throw new Error('You have changed nothing.');
    if ((await find('identities', 'name', name)).length > 0)
      throw new Mistake([['name', `An identity has the name '${name}' already.`]]);
    const path = await pathOf(machine);
    return {
      about: [p('Name: ', own(machine), ' → ', own(name)), p('It keeps its key, its services and its history.')],
      command: command('update identity', [machine], { name }),
      verb: 'Rename',
      make: (send) => send('PATCH', path, { name }).then(() => [p('It is renamed. Open ', to('machine', name))]),
    };
  }

  return {
    title: machine,
    kind: 'Rename a machine',
    tab: 'machines',
    parts: [change([field('Name', control)], prepare)],
  };
}

/** @type {(machine: string) => Page} */
export function retireMachine(machine) {
  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const path = await pathOf(machine);
    return {
      about: [
        p(
          'This deletes the identity of ',
          own(machine),
          ', and cannot be undone. The history keeps its records. To pause a machine, revoke it instead.',
        ),
      ],
      command: command('delete identity', [machine]),
      verb: 'Retire',
      make: (send) => send('DELETE', path).then(() => [p('It is deleted. ', link('All machines', 'machines'))]),
    };
  }
  return { title: machine, kind: 'Retire a machine', tab: 'machines', parts: [change([], prepare)] };
}
