// The forms of `invite`.
import { el, link, time } from '../shared/dom.js';
import { MANAGEMENT, describe } from '../shared/http.js';
import { copyable, installLines } from '../shared/install.js';
import { get, manage } from './api.js';
import { plan } from './expose.js';
import { change, command, entries, field, input, list, p } from './form.js';
import { previewOf } from './preview.js';

/** @typedef {import('./form.js').Page} Page */

const LIFETIME_MILLIS = 86_400_000;

const expiry = () => new Date(Date.now() + LIFETIME_MILLIS).toISOString();

/** @type {(collection: string, key: string, value: string) => Promise<any[]>} */
const find = (collection, key, value) => get(`${MANAGEMENT}/${collection}`, { filter: `${key}="${value.replace(/["\\]/g, '\\$&')}"` });

/** @type {(token: string, expiresAt: string) => Promise<HTMLElement[]>} */
async function handOver(token, expiresAt) {
  const file = el('a', { class: 'action', download: 'invitation.jwt', href: `data:application/octet-stream,${token}` }, 'Save it for OpenZiti’s apps');
  // The token is shown only now, so a failure here must not hide it.
  const installs = await installLines().then(({ linux, macos, windows }) => [
    [linux ?? macos, [linux && 'Linux', macos && 'macOS'].filter(Boolean).join(' or ')],
    [windows, 'Windows'],
  ].flatMap(([line, system]) => (line ? [
    p(`On ${system}, this line installs the client first.${line === windows ? ' Run it in the Command Prompt.' : ''}`),
    ...copyable(`${line} up ${token}`, `Copy the line for ${system}`),
  ] : [])), (error) => [p(`The line that installs the client is missing. ${describe(error)}`)]);
  return [
    p('Run this on that machine. The token works once, and expires at ', time(expiresAt), '.'),
    ...copyable(`ziti-pekko up ${token}`, 'Copy the command', file),
    ...installs,
    p(link('Overview', '')),
  ];
}

/** @type {(identityId: string, expiresAt: string) => Promise<string>} */
async function newToken(identityId, expiresAt) {
  const pending = (await find('enrollments', 'identity', identityId)).find(({ method }) => method === 'ott');
  if (pending) await manage('POST', `enrollments/${encodeURIComponent(pending.id)}/refresh`, { expiresAt });
  const { id } = pending ?? await manage('POST', 'enrollments', { method: 'ott', identityId, expiresAt });
  return (await manage('GET', `enrollments/${encodeURIComponent(id)}`)).jwt;
}

/** @type {(wanted: string) => Page} */
export function inviteMachine(wanted) {
  const name = input('name', { required: '', value: wanted });
  const roles = list('roles');

  async function prepare() {
    const machine = name.value.trim();
    const roleAttributes = entries(roles).map((role) => role.replace(/^#/, ''));
    const [known] = await find('identities', 'name', machine);
    const path = `identities/${encodeURIComponent(known?.id)}`;
    if (known && (known.typeId === 'Router' || known.isAdmin || (await manage('GET', `${path}/authenticators`)).length > 0)) {
      throw new Error('An identity of this name has enrolled already, or is a router or an administrator. Choose another name.');
    }
    if (known && roleAttributes.length > 0) throw new Error('An identity of this name exists. Leave the roles empty to give it a new token.');
    const report = await plan(known ? {} : { file: { identities: { [machine]: { roleAttributes } } } });
    return {
      report: { ...report, grants: undefined, lifted: undefined, liftedByGrants: undefined, warning: known && `This identity exists, with ${known.roleAttributes?.length ? `the roles ${known.roleAttributes.join(', ')}` : 'no roles'}. Its earlier tokens will stop working.` },
      command: command('invite', [machine], { role: roleAttributes.join(',') || undefined }),
      verb: 'Invite',
      async make() {
        const { id } = known ?? await manage('POST', 'identities', { name: machine, type: 'Default', isAdmin: false, roleAttributes });
        const expiresAt = expiry();
        return handOver(await newToken(id, expiresAt), expiresAt);
      },
    };
  }

  const fields = [field('Name', name), field('Roles', roles, 'Optional, one on each line. Policies match them as #role.')];
  return { title: 'Invite a machine', tab: 'identities', parts: [change(fields, prepare)] };
}

/** @type {(wanted: string) => Page} */
export function invitePerson(wanted) {
  const name = input('name', { required: '', value: wanted });
  const groups = list('groups');
  const device = input('device');

  async function prepare() {
    const [person, group, host] = [name.value.trim(), entries(groups), device.value.trim()];
    const report = await previewOf('invite', { name: person, group });
    return {
      report,
      command: command('invite', host ? [host] : [], { person, group: group.join(',') || undefined }),
      verb: 'Invite',
      async make() {
        const expiresAt = expiry();
        return handOver((await manage('POST', 'people/invite', { name: person, host, expiresAt, ...(group.length > 0 && { localGroups: group }) })).jwt, expiresAt);
      },
    };
  }

  const fields = [
    field('Name', name, 'People who log in by SSO need no invitation: send them the network’s URL.'),
    field('Groups', groups, 'Optional, one on each line. Policies match them as group:NAME.'),
    field('Device', device, 'Optional: what to call their device, such as laptop.'),
  ];
  return { title: 'Invite a person', tab: 'people', parts: [change(fields, prepare)] };
}
