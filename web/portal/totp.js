// Asks for a TOTP code where the provider's auth policy demands one.
import { el, muted } from '../shared/dom.js';
import { changes, copyLine, qrCode } from './parts.js';
import { send, upgrade } from './session.js';

/** @typedef {Api.OwnTotpSetup} Setup */

/** @type {(apps: {id: string, name: string}[], passed: () => void) => import('./parts.js').Page} */
export function totp(apps, passed) {
  const steps = changes();
  const app = el('select', { name: 'app' }, ...apps.map(({ id, name }) => el('option', { value: id }, name)));
  const code = el('input', { name: 'code', autocomplete: 'one-time-code', required: '' });
  const form = el('form', { class: 'card body' }, apps.length > 1 ? el('label', {}, 'The app that you set up for', app) : '',
    el('label', {}, 'Code from your authenticator app', code), el('div', {}, el('button', { type: 'submit' }, 'Continue')));
  const setup = el('div');
  let own = '';

  async function setUp() {
    /** @type {Setup} */
    const { id, secret, qr, recoveryCodes } = await send('POST', 'totp/setup', {});
    own = id;
    setup.replaceChildren(el('p', {}, 'Scan this with your authenticator app, or enter the secret there.'), qrCode(qr, 'The secret as a QR code'), copyLine(secret),
      muted('Keep these recovery codes. Each works once in place of a code.'), copyLine(recoveryCodes.join(' ')));
    form.hidden = false;
    code.focus();
    return '';
  }

  if (apps.length === 0) {
    form.hidden = true;
    setup.append(el('p', {}, 'Your network demands a TOTP code, and you have no authenticator app for it yet.'), steps.button('Set up an authenticator app', setUp));
  }
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void steps.run(async () => {
      await upgrade((await send('POST', 'totp', { id: own || app.value, code: code.value })).token);
      passed();
      return '';
    });
  });
  return { title: 'Confirm that it is you', tab: '', parts: [{ element: setup }, { element: form }, steps] };
}
