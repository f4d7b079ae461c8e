// A provider's provisioning, and the forms of `sso scim`.
import { count, el, link, state, time, update } from '../shared/dom.js';
import { Refused } from '../shared/http.js';
import { copyable } from '../shared/install.js';
import { data, manage } from './api.js';
import { card, inside } from './cards.js';
import { actions, change, command, p } from './form.js';
import { item, own } from './preview.js';

/** @typedef {Api.Scim} Scim */

const MOST_LISTED = 10;

/** @type {(name: string) => Promise<import('./providers.js').Provider>} */
export async function findProvider(name) {
  const found = (await data('providers', {})).find((/** @type {{name: string}} */ each) => each.name === name);
  if (!found) throw new Refused(404, `no SSO provider is named '${name}'`);
  return found;
}

/** @type {(name: string) => Promise<`sso-providers/${string}/scim`>} */
const pathOf = async (name) => `sso-providers/${encodeURIComponent((await findProvider(name)).id)}/scim`;

/** @type {(name: string) => import('../shared/table.js').Part} */
export function scim(name) {
  const element = el('div', { class: 'about' });

  async function refresh() {
    /** @type {Scim} */
    const { url, tokenCreatedAt, users, groups, unlinked, skipped, emptyGroups } = await manage('GET', await pathOf(name));
    const warnings = [
      ...unlinked.map((person) => item('warn', own(person.name), ' is not linked to a user at the provider, so a deactivation would miss them.')),
      ...emptyGroups.map((rule) => item('warn', 'No member was pushed: ', own(rule))),
      ...skipped.map((push) => item('warn', 'A change of ', own(push.name), ' was not stored: ', own(push.reason))),
    ];
    update(element, tokenCreatedAt
      ? card('SCIM', actions(['Replace the token', 'scim-token', { name }], ['Turn off', 'scim-off', { name }]), inside(
        p(state('good', 'On'), `. Users: ${count(users)}, groups: ${count(groups)}. The token is from `, time(tokenCreatedAt), '.'), el('pre', {}, url),
        el('ul', {}, ...warnings.slice(0, MOST_LISTED), ...(warnings.length > MOST_LISTED ? [item('warn', `And ${count(warnings.length - MOST_LISTED)} more`)] : []))))
      : card('SCIM', actions(['Turn on', 'scim-token', { name }]), inside(el('p', { class: 'muted' }, 'Off. With SCIM, the provider pushes its people and groups, and whoever it deactivates loses access at once.'))));
  }

  return { element, refresh };
}

/** @type {(name: string, off: boolean) => import('./form.js').Page} */
export const changeScim = (name, off) => ({
  title: name, kind: off ? 'Turn SCIM off' : 'SCIM token', tab: 'settings', parts: [change([], async () => {
    const [path, { scim: on }, { url: publicUrl }] = await Promise.all([pathOf(name), findProvider(name), manage('GET', 'public-url')]);
    const back = p(link('Back to the provider', 'provider', { name }));
    /** @param {Scim} made */
    const shown = ({ url, token }) => [
      p('Enter both at the provider. The token is not shown again.'), ...copyable(url, 'Copy the base URL'), ...copyable(token ?? '', 'Copy the token'),
      ...(publicUrl ? [] : [p('The provider must trust this network’s CA. A hosted provider needs a server with a public name.')]), back,
    ];
    const effect = on ? 'The present token stops working. The provider cannot push until it has the new one.' : 'Only people whom the provider has pushed can then log in, administrators included. SCIM sets their groups.';
    return {
      about: [p(off ? 'The token stops working. Each person’s next login sets their groups, and deactivated people stay so.' : effect)],
      command: command('sso', ['scim', name], { off, 'new-token': !off }),
      verb: off ? 'Remove the token' : on ? 'Replace the token' : 'Turn on',
      setting: true,
      make: (send) => (off ? send('DELETE', path).then(() => [p('SCIM is off.'), back]) : send('PUT', path, {}).then(shown)),
    };
  })],
});
