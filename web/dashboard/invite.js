// The forms of `invite`.
import { el, link, time } from '../shared/dom.js';
import { describe } from '../shared/http.js';
import { copyable, installLines } from '../shared/install.js';
import { get, manage } from './api.js';
import { check } from './cards.js';
import { Mistake, change, command, confirmation, field, input, p } from './form.js';
import { picker } from './picker.js';

/** @typedef {import('./form.js').Page} Page */

const LIFETIME_MILLIS = 86_400_000;

const SAME_NAME = 'Give them the name of the former person.';

const expiry = () => new Date(Date.now() + LIFETIME_MILLIS).toISOString();

/** @type {<C extends string>(collection: C, key: string, value: string) => Promise<ResponseOf<ManagementRoutes, `GET ${C}`>>} */
export const find = (collection, key, value) => get(collection, { filter: `${key}="${value.replace(/["\\]/g, '\\$&')}"` });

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

/** @type {(send: Caller<ManagementRoutes>, identityId: string, expiresAt: string) => Promise<string>} */
async function newToken(send, identityId, expiresAt) {
  const pending = (await find('enrollments', 'identity', identityId)).find(({ method }) => method === 'ott');
  if (pending) await send('POST', `enrollments/${encodeURIComponent(pending.id)}/refresh`, { expiresAt });
  const { id } = pending ?? await send('POST', 'enrollments', { method: 'ott', identityId, expiresAt });
  return (await manage('GET', `enrollments/${encodeURIComponent(id)}`)).jwt ?? '';
}

/** @type {(wanted: string) => Page} */
export function inviteMachine(wanted) {
  const name = input('name', { required: '', value: wanted });
  const roles = picker('roleAttributes', ['role'], { many: true, fresh: true, bare: true, placeholder: 'Add a role' });
  const ssh = input('ssh');

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const machine = name.value.trim();
    const roleAttributes = await roles.values();
    const users = ssh.value.split(/[\s,]+/).filter(Boolean);
    const odd = users.find((user) => !/^(?=.{1,128}$)\w[\w.-]*([@+\\]\w[\w.-]*)?$/.test(user));
    if (odd) throw new Mistake([['ssh', `'${odd}' cannot be a Unix user. Write a name such as deploy or jo@corp.example.`]]);
    const [known] = await find('identities', 'name', machine);
    const path = /** @type {const} */ (`identities/${encodeURIComponent(known?.id)}`);
    if (known && (known.typeId === 'Router' || known.isAdmin || (await manage('GET', `${path}/authenticators`)).length > 0)) {
      throw new Mistake([['name', 'A machine that has joined, a router or an administrator has this name. Choose another one.']]);
    }
    if (known?.disabled) throw new Mistake([['name', 'This machine is revoked, so a token would not let it in. Undo that on its page, or choose another name.']]);
    if (known && roleAttributes.length > 0) throw new Mistake([['roleAttributes', 'This machine is invited already. Leave the roles empty to give it a new token.']]);
    return {
      about: users.length > 0 ? [p(`The command for the machine will allow SSH as ${users.join(', ')}. Nobody can log in until you expose an SSH service there.`)] : [],
      command: command('invite', [machine], { role: roleAttributes.join(',') || undefined }),
      verb: 'Invite',
      async make(send) {
        const { id } = known ?? await send('POST', 'identities', { name: machine, type: 'Default', isAdmin: false, roleAttributes });
        const expiresAt = expiry();
        return handOver(await newToken(send, id, expiresAt), expiresAt, users.join(','));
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
  const force = input('force', { type: 'checkbox' });

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const [person, group, host] = [name.value.trim(), await groups.values(), device.value.trim()];
    return {
      command: command('invite', host ? [host] : [], { person, group: group.join(',') || undefined, force: force.checked }),
      verb: 'Invite',
      async make(send) {
        const expiresAt = expiry();
        return handOver((await send('POST', 'people/invite', { name: person, host, expiresAt, force: force.checked, ...(group.length > 0 && { localGroups: group }) })).jwt, expiresAt);
      },
    };
  }

  const fields = [
    field('Name', name, 'People who log in by SSO need no invitation: send them the network’s URL.'),
    field('Groups', groups.element, 'Optional. They reach what these groups may reach.'),
    field('Device', device, 'Optional: what to call their device, such as laptop.'),
    confirmation(SAME_NAME, force),
  ];
  return { title: 'Invite a person', tab: 'people', parts: [change(fields, prepare)] };
}

/** @type {(wanted: string, lost: boolean) => Page} */
export function giveAccount(wanted, lost) {
  const name = input('name', { required: '', value: wanted });
  const groups = picker('group', ['group'], { many: true, fresh: true, bare: true, placeholder: 'Add a group' });
  const reset = input('reset', { type: 'checkbox' });
  reset.checked = lost;
  const [admin, force] = ['administrator', 'force'].map((key) => input(key, { type: 'checkbox' }));

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const [person, group] = [name.value.trim(), await groups.values()];
    return {
      command: command('sso account', [person], { group: group.join(',') || undefined, admin: admin.checked, reset: reset.checked, force: force.checked }),
      verb: reset.checked ? 'Reset' : 'Save',
      async make(send) {
        const { link: url, expiresAt } = await send('POST', 'people/account', { name: person, reset: reset.checked, force: force.checked, ...(admin.checked && { administrator: true }), ...(group.length > 0 && { localGroups: group }) });
        return url && expiresAt ? [p('Give them this link. It works once, for whoever has it, and expires at ', time(expiresAt), '.'), ...copyable(url, 'Copy the link')]
          : [p('Their groups are changed. Their account or its link stays as it is.')];
      },
    };
  }

  const fields = [
    field('Name', name, 'They log in with it. Somebody whom you have invited keeps their devices.'),
    field('Groups', groups.element, 'Optional. They replace the groups that the person has.'),
    check('They have lost their password or their authenticator app.', reset),
    confirmation('Make them an administrator of this network.', admin),
    confirmation(SAME_NAME, force),
  ];
  return { title: lost ? 'Reset an account' : 'Give a person an account', tab: 'people', parts: [change(fields, prepare)] };
}
