// Logs the person in, shows the page that the address names, and polls for it.
import { hasStatus } from '../dashboard/api.js';
import { address, button, el, update } from '../dashboard/dom.js';
import * as sso from '../dashboard/sso.js';
import { add, forgetInvitation } from './add.js';
import { device, devices } from './devices.js';
import { approvals, request } from './requests.js';
import { ask, services } from './services.js';
import { forget, hasSession, open, reason, send } from './session.js';

const POLL_MILLIS = 5000;

const [main, nav, approver, account, user, logout, notice] = ['main', 'nav', '#approvals', '#account', '#user', '#logout', '#notice']
  .map((selector) => /** @type {HTMLElement} */ (document.querySelector(selector)));

/** @type {import('../dashboard/table.js').Part[]} */
let parts = [];

/** @type {(error: unknown) => HTMLElement} */
const problem = (error) => el('p', { class: 'error', role: 'alert' }, reason(error));

/** @type {(...children: import('../dashboard/dom.js').Child[]) => HTMLElement} */
const note = (...children) => el('p', { class: 'muted' }, ...children);

/** @param {import('../dashboard/table.js').Part[]} next */
function replace(next) {
  parts.forEach((part) => part.close?.());
  parts = next;
  update(notice);
  main.classList.remove('missing');
}

/** @param {HTMLElement} why */
function logIn(why) {
  replace([]);
  forget();
  forgetInvitation();
  nav.hidden = account.hidden = true;
  document.title = 'Portal · ziti-pekko';
  const offers = el('div', { class: 'reasons' });
  main.replaceChildren(el('div', { class: 'card login' }, el('h1', {}, 'Portal'), why, offers,
    note('Administrators: ', el('a', { href: '/dashboard/' }, 'open the dashboard'))));
  /** @type {(error: unknown) => void} */
  const report = (error) => offers.append(problem(error));
  sso.providers().then((all) => {
    offers.append(...all.map((provider) => button(`Log in with ${provider.name}`, () => void sso.begin(provider, 'portal').catch(report))));
    if (all.length === 0) report('This network has no SSO provider. Ask an administrator for an invitation.');
  }, report);
}

/** @type {(me: import('./session.js').Me) => import('./parts.js').Page} */
function page(me) {
  const [name, query] = location.hash.slice(1).split(/\?(.*)/s);
  const parameters = new URLSearchParams(query);
  // Anybody can write a link, and dots or slashes in an id would lead to another route.
  const id = /^[\w-]+$/.exec(parameters.get('id') ?? name)?.[0];
  if (name === '/devices') return devices();
  if (name === '/add') return add(me, parameters.get('system') ?? '');
  if (name === '/approvals') return approvals();
  if (id && name === '/device') return device(id);
  if (id && name === '/ask') return ask(id);
  return id === name ? request(id) : services(me);
}

/** @param {() => Promise<unknown>} work */
async function reported(work) {
  const asked = parts;
  try {
    await work();
    if (asked !== parts) return;
    update(notice);
    main.classList.remove('missing');
  } catch (error) {
    if (asked !== parts) return;
    if (hasStatus(error, 401)) return logIn(note('Your session has ended. Log in again.'));
    update(notice, reason(error));
    main.classList.toggle('missing', hasStatus(error, 404));
  }
}

function poll() {
  if (document.hidden || !hasSession()) return;
  if (parts.length === 0) show();
  else void reported(() => Promise.all(parts.map((part) => part.refresh?.())));
}

function show() {
  if (!hasSession()) return logIn(note('Log in to see your services and devices.'));
  replace([]);
  const asked = parts;
  void reported(async () => {
    /** @type {import('./session.js').Me} */
    const me = await send('GET', 'me');
    if (asked !== parts) return;
    const next = page(me);
    replace(next.parts);
    document.title = `${next.title} · ziti-pekko`;
    update(user, me.name);
    nav.hidden = account.hidden = false;
    approver.hidden = !me.approver;
    nav.querySelectorAll('a').forEach((tab) => (tab.ariaCurrent = tab.hash === address(next.tab) ? 'page' : null));
    const heading = el('h1', { tabindex: '-1' }, next.title);
    main.replaceChildren(heading, ...parts.map((part) => part.element));
    heading.focus();
    poll();
  });
}

try {
  const token = await sso.returned();
  if (token) await open(token);
  show();
} catch (error) {
  logIn(problem(error));
}

addEventListener('hashchange', show);
addEventListener('refresh', poll);
document.addEventListener('visibilitychange', poll);
setInterval(poll, POLL_MILLIS);
logout.addEventListener('click', () => logIn(note('You are logged out.')));
