// Shows the page that the address names, polls for it, and ends the session.
import { count, el, update } from '../shared/dom.js';
import { describe, hasStatus, shown } from '../shared/http.js';
import { VISITOR, logOut as endAccountSession, isAnswered } from '../shared/sso.js';
import { data, end, forget, session, share } from './api.js';
import { logIn } from './login.js';
import { page } from './pages.js';
import { finishTrial } from './providers.js';
import { search } from './search.js';
import { showCompany } from './settings.js';
import { lowerTabs, retitle, tabOf } from './tabs.js';

const POLL_MILLIS = 3000;
const OLD_SECONDS = 15;
/** The time of the last input in any tab. */
const INPUT = 'ziti-pekko-input';

const [main, nav, account, user, logout, notice, finder, waiting] = ['main', 'nav', '#account', '#user', '#logout', '#notice', '#search', '#waiting']
  .map((selector) => /** @type {HTMLElement} */ (document.querySelector(selector)));

/** @type {import('../shared/table.js').Part[]} */
let parts = [];
const clearSearch = search(finder);
let timer = 0;
/** Only the latest poll may report its result and schedule the next. */
let polls = 0;
let lastInput = Date.now();

/**
 * @param {string} problem empty if there is none
 * @param {boolean} [missing] whether the page's entity does not exist
 */
function report(problem, missing = false) {
  update(notice, ...(problem ? [problem] : []));
  main.classList.toggle('missing', missing);
}

function clear() {
  polls++;
  clearTimeout(timer);
  parts.forEach((part) => part.close?.());
  parts = [];
  clearSearch();
  report('');
}

/** @param {string} message */
function askAgain(message) {
  clear();
  forget();
  nav.hidden = account.hidden = finder.hidden = true;
  document.title = 'ziti-pekko';
  logIn(main, message, show);
}

/** @param {string} message */
function logOut(message) {
  const token = session()?.token ?? '';
  askAgain(message);
  end(token).catch((error) => {
    if (!hasStatus(error, 401)) report(`The session stays valid until it expires. ${describe(error)}`);
  });
}

/** Each poll extends the session. So the page itself applies the timeout, to the user's input. */
function logOutIfIdle() {
  const current = session();
  const elsewhere = Number(localStorage.getItem(INPUT));
  // A time in the future comes from a clock that was set back.
  const idle = Date.now() - Math.max(lastInput, elsewhere <= Date.now() ? elsewhere : 0);
  if (current && idle > current.timeoutSeconds * 1000) logOut('You were logged out for inactivity.');
}

/** A browser is one person's. An identity's password belongs to no person. */
function logOutIfReplaced() {
  const [current, visitor] = [session(), localStorage.getItem(VISITOR)];
  if (current && !current.password && visitor !== current.visitor && visitor?.toLowerCase() !== current.name.toLowerCase()) logOut(visitor ? 'Somebody else has used this browser. Log in again.' : 'You are logged out.');
}

function noteInput() {
  lastInput = Date.now();
  if (session() && Math.abs(lastInput - Number(localStorage.getItem(INPUT))) > POLL_MILLIS) localStorage.setItem(INPUT, String(lastInput));
}

/** @param {string} message for the login, if no tab has a session */
async function showOrAsk(message) {
  if (await share()) show();
  else askAgain(message);
}

async function countRequests() {
  const { total } = await data('requests', {});
  update(waiting, ...(total > 0 ? [count(total), el('span', { class: 'spoken' }, ' waiting')] : []));
}

async function poll() {
  logOutIfIdle();
  logOutIfReplaced();
  if (!session()) return;
  const mine = ++polls;
  clearTimeout(timer);
  try {
    if (!document.hidden) await Promise.all([countRequests(), ...parts.map((part) => part.refresh?.())]);
    if (mine === polls) report(shown.ageSeconds < OLD_SECONDS ? '' : `The server is busy, so this page shows the network as it was ${count(shown.ageSeconds)} seconds ago.`);
  } catch (error) {
    if (mine !== polls) return;
    if (hasStatus(error, 401)) {
      clear();
      forget();
      await showOrAsk('Your session has ended. Log in again.');
    } else if (hasStatus(error, 404)) report(describe(error), true);
    else report(`This page is not up to date. ${describe(error)}`);
  }
  if (mine === polls) timer = setTimeout(poll, POLL_MILLIS);
}

function show() {
  logOutIfReplaced();
  const current = session();
  if (!current) return;
  clear();
  noteInput();
  const [name, query] = location.hash.slice(2).split(/\?(.*)/s);
  const next = page(name, new URLSearchParams(query));
  const heading = el('h1', { tabindex: '-1' });
  parts = next.parts;
  update(user, current.name);
  nav.hidden = account.hidden = finder.hidden = false;
  nav.querySelectorAll('a').forEach((tab) => (tab.ariaCurrent = tab.hash === tabOf(next.tab) ? 'page' : null));
  main.replaceChildren(el('div', { class: 'top' }, heading, ...lowerTabs(name)), ...parts.map((part) => part.element));
  retitle(next.kind, next.title);
  heading.focus();
  void poll();
}

for (const type of ['pointerdown', 'pointermove', 'keydown', 'input', 'wheel']) {
  addEventListener(type, () => {
    logOutIfIdle();
    noteInput();
  }, { capture: true, passive: true });
}
addEventListener('hashchange', show);
addEventListener('refresh', poll);
addEventListener('storage', logOutIfReplaced);
document.addEventListener('visibilitychange', poll);
logout.addEventListener('click', () => {
  endAccountSession().then(() => logOut('You are logged out.'), () => logOut('You are logged out of the dashboard, but perhaps not of your account. Close the browser.'));
});

// A controller that does not answer is reported by the page.
showCompany().catch(() => {});
if (session()) finishTrial();
const message = 'Use an administrator’s account.';
// A provider's answer is a login of its own, which may be somebody else's.
if (!session() && isAnswered()) askAgain(message);
else void showOrAsk(message);
