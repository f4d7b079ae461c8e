// The password and the authenticator app of somebody with an account on this server.
import { el } from '../shared/dom.js';
import { action } from './parts.js';

/** @type {(text: string, link: HTMLElement) => import('../shared/table.js').Part} */
const offer = (text, link) => ({ element: el('div', { class: 'card bar' }, el('p', {}, text), link) });

/** @returns {import('./parts.js').Page} */
export const account = () => ({
  title: 'Your account',
  tab: 'account',
  parts: [
    offer('A new password logs you out everywhere.', action('Change the password', '/accounts/password')),
    offer('Do you have a new phone?', action('Replace the authenticator app', '/accounts/totp')),
  ],
});
