// Logs the person in, shows the page that the address names, and polls for it.
import { address, button, count, el, update } from '../shared/dom.js';
import { describe, hasStatus, management } from '../shared/http.js';
import * as sso from '../shared/sso.js';
import { account as accountPage } from './account.js';
import { add } from './add.js';
import { adoptQuery, app } from './app.js';
import { device, devices } from './devices.js';
import { forgetInvitation } from './invitation.js';
import { approvals, request } from './requests.js';
import { ask, services } from './services.js';
import { NEWS, forget, hasSession, load, open, send, share } from './session.js';
import { machines } from './ssh.js';
import { forgetNewcomer } from './steps.js';
import { totp } from './totp.js';

const POLL_MILLIS = 5000;

const [main, nav, approver, owner, account, user, logout, notice, brand, waiting] = ['main', 'nav', '#approvals', '#own-account', '#account', '#user', '#logout', '#notice', '#company', '#waiting']
  .map((selector) => /** @type {HTMLElement} */ (document.querySelector(selector)));

/** @type {import('../shared/table.js').Part[]} */
let parts = [];
/** Until a request has worked. A session that fails at once must not lead to the provider again and again. */
let justLoggedIn = false;

/** @type {(title: string) => string} */
const entitle = (title) => (document.title = `${title} · ${brand.textContent}`);

/** @type {(error: unknown) => HTMLElement} */
const problem = (error) => el('p', { class: 'error', role: 'alert' }, describe(error));

/** @type {(...children: import('../shared/dom.js').Child[]) => HTMLElement} */
const note = (...children) => el('p', { class: 'muted' }, ...children);

/** Tells it once. */
function news() {
  const text = sessionStorage.getItem(NEWS);
  sessionStorage.removeItem(NEWS);
  return text ? [el('p', { role: 'status' }, text)] : [];
}

/** @param {import('../shared/table.js').Part[]} next */
function replace(next) {
  parts.forEach((part) => part.close?.());
  parts = next;
  update(notice);
  main.classList.remove('missing');
}

/**
 * @param {HTMLElement} why
 * @param {boolean} [unasked] whether a web app's only provider needs no click
 */
function logIn(why, unasked = false) {
  replace([]);
  forget();
  forgetInvitation();
  nav.hidden = account.hidden = true;
  entitle('Portal');
  const offers = el('div', { class: 'reasons' });
  main.replaceChildren(el('div', { class: 'card login' }, el('h1', {}, 'Portal'), ...news(), why, offers,
    note('Administrators: ', el('a', { href: '/dashboard/' }, 'open the dashboard'))));
  /** @type {(error: unknown) => void} */
  const report = (error) => offers.append(problem(error));
  sso.providers().then((all) => {
    offers.append(...all.map((provider) => button(`Log in with ${provider.name}`, () => void sso.begin(provider, 'portal').catch(report))));
    // After a logout the provider may still know the person, so the next login takes a click.
    if (unasked && all.length === 1 && location.hash.startsWith('#/app?') && localStorage.getItem(sso.PERSON) !== '') sso.begin(all[0], 'portal').catch(report);
    if (all.length === 0) report('This network has no SSO provider. Ask an administrator for an invitation.');
  }, report);
}

/** Ends the browser's session in all web apps, and that of each tab of the portal and the dashboard. */
function logOut() {
  for (const key of [sso.PERSON, sso.VISITOR]) localStorage.setItem(key, '');
  // The token tells the history who has logged out.
  const sent = Promise.all([send('POST', 'logout', {}), sso.logOut()]);
  forget();
  sent.then(() => {
    history.replaceState(null, '', location.pathname);
    logIn(note('You are logged out.'));
  }, (error) => offerLogout(problem(`You are still logged in to web apps. ${describe(error)}`)));
}

/**
 * Any page can link here, so it takes a click.
 * @param {HTMLElement} why
 */
function offerLogout(why) {
  replace([]);
  nav.hidden = account.hidden = true;
  main.replaceChildren(el('div', { class: 'card login' }, el('h1', {}, 'Log out'), why, button('Log out', logOut)));
}

/** @type {(me: import('./session.js').Me) => import('./parts.js').Page} */
function page(me) {
  const [name, query] = location.hash.slice(1).split(/\?(.*)/s);
  const parameters = new URLSearchParams(query);
  // Anybody can write a link, and dots or slashes in an id would lead to another route.
  const id = /^[\w-]+$/.exec(parameters.get('id') ?? name)?.[0];
  if (name === '/devices') return devices(me);
  if (name === '/add') return add(me, parameters.get('system') ?? '');
  if (name === '/account' && me.account) return accountPage();
  if (name === '/approvals') return approvals();
  if (name === '/app' && /^[a-z0-9-]+$/.test(parameters.get('name') ?? '')) return app(`${parameters.get('name')}`, parameters.get('path') ?? '/');
  if (id && name === '/device') return device(id, me);
  if (id && name === '/ask') return ask(id);
  if (id && name === '/machines') return machines(id);
  return id === name ? request(id) : services(me);
}

/** @param {() => Promise<unknown>} work */
async function reported(work) {
  const asked = parts;
  try {
    await work();
    if (asked !== parts) return;
    justLoggedIn = false;
    update(notice);
    main.classList.remove('missing');
  } catch (error) {
    if (asked !== parts) return;
    if (hasStatus(error, 401)) {
      replace([]);
      forget();
      return (await share()) ? show() : logIn(note('Your session has ended. Log in again.'), !justLoggedIn);
    }
    update(notice, describe(error));
    main.classList.toggle('missing', hasStatus(error, 404));
  }
}

async function countWaiting() {
  const { total } = await load('requests', { limit: '1' });
  update(waiting, ...(total > 0 ? [count(total), el('span', { class: 'spoken' }, ' waiting')] : []));
}

function poll() {
  // A web app also opens in a tab in the background.
  if ((document.hidden && !location.hash.startsWith('#/app?')) || !hasSession() || location.hash === '#/logout') return;
  if (parts.length === 0) show();
  else void reported(() => Promise.all([...parts.map((part) => part.refresh?.()), approver.hidden || countWaiting()]));
}

function show() {
  if (location.hash === '#/logout') return offerLogout(note('This logs this browser out of all web apps.'));
  if (!hasSession()) return logIn(note(location.hash.startsWith('#/app?') ? 'Log in to open the web app.' : 'Log in to see your services and devices.'), true);
  replace([]);
  const asked = parts;
  void reported(async () => {
    /** @type {import('./session.js').Me} */
    const me = await send('GET', 'me');
    if (asked !== parts) return;
    const next = me.totpApps ? totp(me.totpApps, show) : page(me);
    replace(next.parts);
    entitle(next.title);
    update(user, me.name);
    nav.hidden = account.hidden = false;
    approver.hidden = !me.approver;
    owner.hidden = !me.account;
    nav.querySelectorAll('a').forEach((tab) => (tab.ariaCurrent = tab.hash === address(next.tab) ? 'page' : null));
    const heading = el('h1', { tabindex: '-1' }, next.title);
    main.replaceChildren(heading, ...news(), ...(me.readOnly ? [el('p', { class: 'warning' }, me.readOnly)] : []), ...parts.map((part) => part.element));
    heading.focus();
    poll();
  });
}

// The page works without the company's name.
management('GET', 'company').catch(() => ({ name: '' })).then(({ name }) => {
  update(brand, name || 'ziti-pekko');
  entitle(document.title.split(' · ')[0]);
});

try {
  adoptQuery();
  justLoggedIn = await sso.finish(open);
  await share();
  show();
} catch (error) {
  logIn(problem(error));
}

addEventListener('hashchange', () => {
  forgetNewcomer();
  show();
});
addEventListener('refresh', poll);
document.addEventListener('visibilitychange', async () => (!hasSession() && await share() ? show() : poll()));
setInterval(poll, POLL_MILLIS);
logout.addEventListener('click', logOut);
addEventListener('storage', ({ key }) => key === sso.PERSON && !hasSession() && !account.hidden && logIn(note('You are logged out.')));
