// The forms of `invite`.
import { el, link, time } from '../shared/dom.js';
import { describe } from '../shared/http.js';
import { copyable, installLines } from '../shared/install.js';
import { get, manage } from './api.js';
import { check } from './cards.js';
import { plan } from './expose.js';
import { Mistake, change, command, field, input, p } from './form.js';
import { picker } from './picker.js';
import { previewOf } from './preview.js';

/** @typedef {import('./form.js').Page} Page */

const LIFETIME_MILLIS = 86_400_000;

const expiry = () => new Date(Date.now() + LIFETIME_MILLIS).toISOString();

/** @type {<C extends string>(collection: C, key: string, value: string) => Promise<ResponseOf<ManagementRoutes, `GET ${C}`>>} */
const find = (collection, key, value) => get(collection, { filter: `${key}="${value.replace(/["\\]/g, '\\$&')}"` });

/** @type {(token: string, expiresAt: string, sshUsers?: string) => Promise<HTMLElement[]>} */
async function handOver(token, expiresAt, sshUsers) {
  const up = `up ${token}${sshUsers ? ` --service --allow-ssh ${sshUsers.includes('\\') ? `'${sshUsers}'` : sshUsers}` : ''}`;
  const file = el('a', { class: 'action', download: 'invitation.jwt', href: `data:application/octet-stream,${token}` }, 'Save it for OpenZiti’s tunnelers');
  // The token is shown only now, so a failure here must not hide it.
  const installs = await installLines().then(({ linux, macos, windows, powershell }) => (sshUsers ? [[linux, 'Linux']] : [
    [linux ?? macos, [linux && 'Linux', macos && 'macOS'].filter(Boolean).join(' or ')],
    [powershell, 'Windows with PowerShell'],
    [windows, 'Windows with the Command Prompt'],
  ]).flatMap(([line, system]) => (line ? [
    p(`On ${system}, this line installs the client first.`),
    ...copyable(`${line} ${up}`, `Copy the command for ${system}`),
  ] : [])), (error) => [p(`The line that installs the client is missing. ${describe(error)}`)]);
  return [
    p('Run this on the computer that should join. The token works once, and expires at ', time(expiresAt), '.'),
    ...copyable(`${sshUsers ? 'sudo ' : ''}ziti-pekko ${up}`, 'Copy the command', ...(sshUsers ? [] : [file])),
    ...installs,
    p(link('Overview', '')),
  ];
}

/** @type {(identityId: string, expiresAt: string) => Promise<string>} */
async function newToken(identityId, expiresAt) {
  const pending = (await find('enrollments', 'identity', identityId)).find(({ method }) => method === 'ott');
  if (pending) await manage('POST', `enrollments/${encodeURIComponent(pending.id)}/refresh`, { expiresAt });
  const { id } = pending ?? await manage('POST', 'enrollments', { method: 'ott', identityId, expiresAt });
  return (await manage('GET', `enrollments/${encodeURIComponent(id)}`)).jwt ?? '';
}

/** @type {(wanted: string) => Page} */
export function inviteMachine(wanted) {
  const name = input('title', { required: '', value: wanted });
  const roles = picker('roleAttributes', ['role'], { many: true, fresh: true, bare: true, placeholder: 'Add a role' });
  const ssh = input('ssh');

  async function prepare() {
    const machine = name.value.trim();
    const roleAttributes = await roles.values();
    const users = ssh.value.split(/[\s,]+/).filter(Boolean);
    const odd = users.find((user) => !/^(?=.{1,128}$)\w[\w.-]*([@+\\]\w[\w.-]*)?$/.test(user));
    if (odd) throw new Mistake([['ssh', `'${odd}' cannot be a Unix user. Write a name such as deploy or jo@corp.example.`]]);
    const [known] = await find('identities', 'name', machine);
    const path = /** @type {const} */ (`identities/${encodeURIComponent(known?.id)}`);
    if (known && (known.typeId === 'Router' || known.isAdmin || (await manage('GET', `${path}/authenticators`)).length > 0)) {
      throw new Mistake([['title', 'A machine that has joined, a router or an administrator has this name. Choose another one.']]);
    }
    if (known && roleAttributes.length > 0) throw new Mistake([['roleAttributes', 'This machine is invited already. Leave the roles empty to give it a new token.']]);
    const report = await plan(known ? {} : { file: { identities: { [machine]: { roleAttributes } } } });
    return {
      report: { ...report, grants: undefined, lifted: undefined, liftedByGrants: undefined, warning: known && `This machine is invited already, with ${known.roleAttributes?.length ? `the roles ${known.roleAttributes.join(', ')}` : 'no roles'}. Its earlier tokens will stop working.` },
      about: users.length > 0 ? [p(`The command for the machine will allow SSH as ${users.join(', ')}. Nobody can log in until you expose an SSH service there.`)] : [],
      command: command('invite', [machine], { role: roleAttributes.join(',') || undefined }),
      verb: 'Invite',
      async make() {
        const { id } = known ?? await manage('POST', 'identities', { name: machine, type: 'Default', isAdmin: false, roleAttributes });
        const expiresAt = expiry();
        return handOver(await newToken(id, expiresAt), expiresAt, users.join(','));
      },
    };
  }

  const fields = [
    field('Name', name),
    field('Roles', roles.element, 'Optional. A service can name all machines that have a role.'),
    field('Allow SSH as', ssh, 'Optional, for Linux: Unix users, such as deploy, root.'),
  ];
  return { title: 'Invite a machine', tab: 'identities', parts: [change(fields, prepare)] };
}

/** @type {(wanted: string) => Page} */
export function invitePerson(wanted) {
  const name = input('name', { required: '', value: wanted });
  const groups = picker('group', ['group'], { many: true, fresh: true, bare: true, placeholder: 'Add a group' });
  const device = input('device');

  async function prepare() {
    const [person, group, host] = [name.value.trim(), await groups.values(), device.value.trim()];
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
    field('Groups', groups.element, 'Optional. They reach what these groups may reach.'),
    field('Device', device, 'Optional: what to call their device, such as laptop.'),
  ];
  return { title: 'Invite a person', tab: 'people', parts: [change(fields, prepare)] };
}

/** @type {(wanted: string, lost: boolean) => Page} */
export function giveAccount(wanted, lost) {
  const name = input('name', { required: '', value: wanted });
  const groups = picker('group', ['group'], { many: true, fresh: true, bare: true, placeholder: 'Add a group' });
  const reset = input('reset', { type: 'checkbox' });
  reset.checked = lost;

  async function prepare() {
    const [person, group] = [name.value.trim(), await groups.values()];
    return {
      about: [p(reset.checked ? 'Their password and their authenticator app stop working, and they are logged out everywhere.'
        : 'They get a link, with which they set a password and an authenticator app.')],
      command: command('sso account', [person], { group: group.join(',') || undefined, reset: reset.checked }),
      verb: reset.checked ? 'Reset' : 'Create the link',
      async make() {
        const { link: url, expiresAt } = await manage('POST', 'people/account', { name: person, reset: reset.checked, ...(group.length > 0 && { localGroups: group }) });
        return url && expiresAt ? [p('Give them this link. It works once, for whoever has it, and expires at ', time(expiresAt), '.'), ...copyable(url, 'Copy the link')]
          : [p('Their groups are changed. Their account or its link stays as it is.')];
      },
    };
  }

  const fields = [
    field('Name', name, 'They log in with it. Somebody whom you have invited keeps their devices.'),
    field('Groups', groups.element, 'Optional. They replace the groups that the person has.'),
    check('They have lost their password or their authenticator app.', reset),
  ];
  return { title: lost ? 'Reset an account' : 'Give a person an account', tab: 'people', parts: [change(fields, prepare)] };
}
