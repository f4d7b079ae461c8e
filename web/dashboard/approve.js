// The form of `sso approve`.
import { link } from '../shared/dom.js';
import { change, command, p } from './form.js';

/** @type {(who: string, name: string) => import('./form.js').Page} */
export const approvePerson = (who, name) => ({
  title: name,
  kind: 'Approve logins',
  tab: 'people',
  parts: [
    change([], async () => ({
      about: [
        p('Their provider cannot prove a fresh login, so the network cannot tell their browser from a thief’s.'),
        p('First end their sessions at the provider. Any that is left gets in too, with browsers and new devices.'),
      ],
      command: command('sso approve', [who]),
      verb: 'Approve',
      setting: true,
      make: (send) =>
        send('POST', 'people/approve', { who }).then(({ people }) => [
          p(people.length > 0 ? 'They can log in again. ' : 'They need no approval. ', link('People', 'people')),
        ]),
    })),
  ],
});
