// The page Settings, and the company's name.
import { lines, named } from '../shared/cells.js';
import { address, count, el, link, update } from '../shared/dom.js';
import { management } from '../shared/http.js';
import { data, session } from './api.js';
import { audit, historyPeriod } from './audit.js';
import { card, inside } from './cards.js';
import { to } from './cells.js';
import { actions, change, command, field, input, p } from './form.js';
import { changePassword } from './password.js';
import { own } from './preview.js';
import { editProvider, oneProvider, removeProvider, rule } from './providers.js';
import { changeScim } from './scim.js';
import { backups } from './server.js';
import { table } from './views.js';
import { addWebhook, removeWebhook, webhooks } from './webhooks.js';

/** @typedef {import('./form.js').Page} Page */
/** @typedef {import('../shared/table.js').Part} Part */

/** @type {() => Promise<string>} */
const company = async () => (await management('GET', 'company')).name;

/** Puts the company's name into the header, and returns it. */
export async function showCompany() {
  const name = await company();
  update(/** @type {HTMLElement} */ (document.querySelector('#company')), ...(name ? [name] : []));
  return name;
}

/** @returns {Page} */
function rename() {
  const name = input('name', { maxlength: '60', autocapitalize: 'words' });
  const load = async () => void (name.value = await company());
  /** @type {() => Promise<import('./form.js').Prepared>} */
  const prepare = () => Promise.resolve({
    about: [name.value.trim() ? p('The portal and the dashboard will show ', own(name.value.trim()), ', also before a login.') : p('The portal and the dashboard will show no name.')],
    command: command('api', ['PUT', 'company'], { 'raw-field': `name=${name.value.trim()}` }),
    verb: 'Save',
    setting: true,
    make: (send) => send('PUT', 'company', { name: name.value }).then(showCompany).then(() => [p('It is saved. ', link('Settings', 'settings'))]),
  });
  return { title: 'The company’s name', tab: 'settings', parts: [change([field('Name', name, 'Such as Example Ltd.')], prepare, load, true)] };
}

/** @type {Record<string, string>} */
const LOGINS = { sso: 'Company login or account', password: 'Password', other: 'Key or token, not in the dashboard', refused: 'Nothing: its password is turned off' };

/** @returns {Part[]} */
function settings() {
  const [first, groups] = [el('div', { class: 'about' }), el('div', { class: 'about' })];

  async function refresh() {
    /** @type {[string, import('./providers.js').Provider[]]} */
    const [name, providers] = await Promise.all([showCompany(), data('providers', {})]);
    update(first,
      card('Company', actions(['Change', 'company', undefined, 'Change the company’s name']),
        inside(name ? p(own(name)) : el('p', { class: 'muted' }, 'Give your company’s name, so that people recognize their portal.'))),
      card('Company login', actions(['Add a provider', 'add-provider']), providers.length === 0
        ? inside(el('p', { class: 'muted' }, 'Let people join with their account at Google, Entra, Okta, Keycloak, Authentik or another OIDC provider. Without one, this server can keep their accounts: run ziti-pekko sso add team --built-in --admin NAME.'))
        : el('ul', { class: 'entries' }, ...providers.map((each) => el('li', {},
          lines(el('a', { href: address('provider', { name: each.name }) }, named(each.name)), each.issuer),
          lines(rule(each), `${count(each.people)} ${each.people === 1 ? 'person' : 'people'} · SCIM is ${each.scim ? 'on' : 'off'}`))))));
    update(groups, ...(providers.length === 0 ? [] : [card('Admin group', '', el('ul', { class: 'entries' }, ...providers.map((each) => el('li', {},
      el('div', {}, ...(each.adminGroup ? ['The members of ', named(each.adminGroup, 'tag')] : ['No group']), ' at ', own(each.name), each.adminGroup ? ' administer this network.' : ' administers this network.'),
      actions(['Change', 'edit-provider', { name: each.name }, `Change the admin group of ${each.name}`])))))]));
  }

  /** @type {import('../shared/table.js').Column<{name: string, login: string, readOnly: boolean, local: boolean}>[]} */
  const columns = [
    ['Name', (row) => to(row.login === 'sso' ? 'person' : 'identity', row.name)],
    ['Logs in with', (row) => LOGINS[row.login]],
    ['May', (row) => (row.readOnly ? 'Only read' : row.local ? 'Change everything, by a local group alone' : 'Change everything')],
  ];
  const password = session()?.password ? [{ element: card('Your login', '', inside(p(link('Change your password', 'password')))) }] : [];
  return [{ element: first, refresh }, table({ title: 'Administrators', source: 'administrators', hint: 'Search by name', limit: 10, columns }), { element: groups }, ...password, backups(), webhooks(), audit()];
}

/**
 * @param {string} page
 * @param {string} name of a provider or a webhook
 * @returns {Page | undefined} nothing unless the page belongs to the settings
 */
export function settingsPage(page, name) {
  switch (page) {
    case 'settings': return { title: 'Settings', tab: page, parts: settings() };
    case 'company': return rename();
    case 'history-period': return historyPeriod();
    case 'password': return changePassword();
    case 'provider': return oneProvider(name);
    case 'add-provider': return editProvider('');
    case 'edit-provider': return editProvider(name);
    case 'remove-provider': return removeProvider(name);
    case 'scim-token': case 'scim-off': return changeScim(name, page === 'scim-off');
    case 'add-webhook': return addWebhook();
    case 'remove-webhook': return removeWebhook(name);
    default: return undefined;
  }
}
