// The login: a password or an SSO provider, then a TOTP code if the identity has enrolled for MFA.
import { button, el } from '../shared/dom.js';
import { MANAGEMENT, call, describe, hasStatus, management } from '../shared/http.js';
import * as sso from '../shared/sso.js';
import { data, end, keep } from './api.js';

/** @param {HTMLElement} form */
function hidePassword(form) {
  const parts = /** @type {HTMLElement[]} */ ([...form.querySelectorAll('label, [type=submit]')]);
  for (const part of parts) part.hidden = true;
  return parts;
}

/**
 * People would type their account's password into this form, and so would their password managers.
 * @param {HTMLElement} form
 */
function putAway(form) {
  const parts = hidePassword(form);
  const reveal = button('Use an identity’s password', () => {
    for (const part of [...parts, reveal]) part.hidden = !part.hidden;
  });
  form.append(reveal);
}

/** @typedef {import('./api.js').Session} Session */

/**
 * Shows a form, and shows the failure of `submit` in it.
 * @param {HTMLElement} parent
 * @param {string} message
 * @param {Record<string, Record<string, string>>} fields attributes by label
 * @param {(values: string[]) => Promise<void>} submit
 */
function ask(parent, message, fields, submit) {
  const inputs = Object.values(fields).map((attributes) => el('input', { required: '', ...attributes }));
  const problem = el('p', { class: 'error', role: 'alert' });
  const go = el('button', { type: 'submit' }, 'Log in');
  const labels = Object.keys(fields).map((text, i) => el('label', {}, text, inputs[i]));
  const form = el('form', { class: 'card login' }, el('h1', {}, 'Log in'), el('p', { class: 'muted' }, message), ...labels, go);
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    go.disabled = true;
    submit(inputs.map((input) => input.value))
      .catch((error) => {
        problem.textContent = describe(error);
        go.before(problem);
        inputs.at(-1)?.select();
      })
      .finally(() => (go.disabled = false));
  });
  parent.replaceChildren(form);
  inputs[0].focus();
  return form;
}

/** @type {(message: string, ...statuses: number[]) => (error: unknown) => never} */
const reword = (message, ...statuses) => (error) => {
  throw hasStatus(error, ...statuses) ? new Error(message, { cause: error }) : error;
};

/**
 * @param {HTMLElement} parent
 * @param {string} message why the login is needed
 * @param {() => void} done called once an administrator is logged in
 */
export function logIn(parent, message, done) {
  /** @type {(session: Session, reason: string) => Promise<void>} */
  const giveUp = (session, reason) => end(session.token).finally(() => logIn(parent, reason, done));

  /** @param {Session} session */
  async function finish(session) {
    try {
      await call('GET', '/dashboard/data/controllers?offset=0&limit=1', session.token);
    } catch (error) {
      if (!hasStatus(error, 401)) throw error;
      return giveUp(session, 'The dashboard is only for administrators.');
    }
    keep({ ...session, admin: (await management('GET', 'current-identity', undefined, session.token)).isAdmin });
    done();
  }

  /** @param {Session} session */
  function askCode(session) {
    const field = { name: 'code', autocomplete: 'one-time-code', autocapitalize: 'none' };
    ask(parent, 'Enter the code from your authenticator app, or a recovery code.', { Code: field }, async ([code]) => {
      await call('POST', `${MANAGEMENT}/authenticate/mfa`, session.token, { code: code.replaceAll(' ', '') })
        .catch(reword('That code did not work.', 400, 401));
      await finish(session);
    }).append(button('Cancel', () => void giveUp(session, message)));
  }

  /**
   * @param {Api.CurrentApiSession} answer the new API session
   * @param {string} [person] who has logged in by SSO
   */
  async function opened(answer, person) {
    if (person) await sso.takeOver(person);
    const session = { token: answer.token, name: person ?? answer.identity.name ?? '', timeoutSeconds: answer.expirationSeconds, password: !person, visitor: localStorage.getItem(sso.VISITOR) };
    const factors = answer.authQueries ?? [];
    if (factors.some((factor) => factor.typeId !== 'MFA')) {
      await giveUp(session, 'Your auth policy requires an external JWT, which the dashboard does not support.');
    } else if (factors.some((factor) => !factor.isTotpEnrolled)) {
      await giveUp(session, 'Your auth policy requires TOTP. Enroll for MFA first.');
    } else if (factors.length > 0) {
      askCode(session);
    } else {
      await finish(session);
    }
  }

  const fields = {
    Username: { name: 'username', autocomplete: 'username', autocapitalize: 'none' },
    Password: { name: 'password', autocomplete: 'current-password', type: 'password' },
  };
  const form = ask(parent, message, fields, ([username, password]) =>
    call('POST', `${MANAGEMENT}/authenticate?method=password`, undefined, { username, password })
      .catch(reword('Login failed. Check the username and password.', 400, 401))
      .then(opened));
  /** @type {(error: unknown) => void} */
  const report = (error) => form.append(el('p', { class: 'error', role: 'alert' }, describe(error)));
  /** @type {(provider: sso.Provider) => HTMLElement} */
  const offer = (provider) => button(`Log in with ${provider.name}`, () => void sso.begin(provider, 'administer').catch(report));
  const portal = el('p', { class: 'muted' }, 'Not an administrator? ', el('a', { href: '/portal/' }, 'Open the portal'));
  // A controller that does not answer is reported when the form is sent.
  void Promise.all([sso.providers(), data('login', {}).catch(() => ({ passwords: true }))]).then(([all, { passwords }]) => {
    const offers = all.filter((provider) => provider.sso.hasAdminGroup).map(offer);
    const none = el('p', {}, 'Passwords are turned off, and no provider has an admin group yet. On the server, run ', el('code', {}, 'ziti-pekko sso add'), '.');
    form.append(...(passwords || offers.length > 0 ? offers : [none]), ...(all.length > 0 ? [portal] : []));
    if (!passwords) hidePassword(form);
    else if (all.some((provider) => provider.sso.authorizationEndpoint.startsWith('/'))) putAway(form);
  }, () => {});
  // The identity of an SSO administrator is named after the person, with a suffix.
  sso.finish((token) => call('POST', `${MANAGEMENT}/authenticate?method=ext-jwt`, undefined, {}, { authorization: `Bearer ${token}` })
    .then((answer) => opened(answer, answer.identity.name.replace(/-admin-[0-9a-f]{8}$/, ''))))
    .catch(report);
}
