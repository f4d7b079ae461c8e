// "Add a device": the steps for one system.
import { address, el, time, update } from '../shared/dom.js';
import { hasStatus } from '../shared/http.js';
import { copyable, installLines } from '../shared/install.js';
import { action, changes, primary, qrCode } from './parts.js';
import { send } from './session.js';

/** @typedef {import('./session.js').Me} Me */
/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/table.js').Part} Part */
/** @typedef {Api.OwnDevicesInvitation} Invitation */
/** @typedef {{name: string, app?: string, phone?: boolean}} System */

const DOWNLOADS = 'https://openziti.io/docs/downloads';

/** @type {Record<string, System>} */
const SYSTEMS = {
  windows: { name: 'Windows', app: 'Ziti Desktop Edge for Windows' },
  mac: { name: 'Mac', app: 'Ziti Desktop Edge' },
  linux: { name: 'Linux' },
  ios: { name: 'iPhone or iPad', app: 'Ziti Mobile Edge', phone: true },
  android: { name: 'Android', app: 'Ziti Mobile Edge', phone: true },
};

function ownSystem() {
  const agent = navigator.userAgent;
  if (/Android/.test(agent)) return 'android';
  // An iPad says that it is a Mac.
  if (/iPhone|iPad/.test(agent) || (/Macintosh/.test(agent) && navigator.maxTouchPoints > 1)) return 'ios';
  return /Macintosh/.test(agent) ? 'mac' : /Windows/.test(agent) ? 'windows' : 'linux';
}

/** @type {(title: string, ...children: Child[]) => HTMLElement} */
const card = (title, ...children) => el('section', { class: 'card body' }, el('h2', {}, title), ...children);

/** @type {(...all: Child[][]) => HTMLElement} */
const steps = (...all) => el('ol', {}, ...all.map((step) => el('li', {}, ...step)));

/** @type {(me: Me, key: string, lines: Record<string, string | undefined>) => HTMLElement} */
function stepsOfUp(me, key, lines) {
  const install = lines[key === 'mac' ? 'macos' : key];
  const [linux, windows] = [key === 'linux', key === 'windows'];
  /** @type {(text: string) => string} */
  const quoted = (text) => (/^[\w:/.-]+$/.test(text) ? text : windows ? `"${text.replaceAll('"', '""')}"` : `'${text.replaceAll('\'', '\'\\\'\'')}'`);
  const up = `up ${quoted(me.url)}${me.signer && ` --signer ${quoted(me.signer)}`}${linux ? ' --service' : ''}`;
  const run = [`Run this in ${windows ? 'the Command Prompt' : 'a terminal'}, and log in when your browser opens.`,
    install ? ' It installs ziti-pekko from this server, or upgrades it.' : '',
    ...copyable(`${install ?? `${linux ? 'sudo ' : ''}ziti-pekko`} ${up}`, 'Copy the command'),
    ...(windows && lines.powershell ? ['Or in PowerShell:', ...copyable(`${lines.powershell} ${up}`, 'Copy the command for PowerShell')] : [])];
  return steps(...(install ? [] : [['Install ziti-pekko. This server has no download for that system, so ask your administrator for it.']]), run,
    [linux ? `Your services now have their addresses on that machine. Without root, leave out ${install ? '' : 'sudo and '}--service: you then reach them through a proxy.`
      : 'Leave it running. It prints how to reach each service, through its proxy or a local port.']);
}

/** @type {(me: Me, key: string) => Part} */
function withUp(me, key) {
  const shown = el('div', {});
  async function refresh() {
    if (!shown.hasChildNodes()) shown.replaceChildren(stepsOfUp(me, key, await installLines()));
  }
  return { element: card(key === 'linux' ? 'With ziti-pekko' : 'With ziti-pekko (preview)', shown), refresh };
}

/**
 * The invitation that waits for its device. It outlives its page, so that coming back does not create another one.
 * @type {Invitation & {file: string} | undefined}
 */
let open;

export function forgetInvitation() {
  if (open) URL.revokeObjectURL(open.file);
  open = undefined;
}

/** @type {(key: string) => Part} */
function withApp(key) {
  const { app, phone } = SYSTEMS[key];
  const outcome = changes();
  const [shown, progress] = [el('div', { class: 'invitation' }), el('p', { role: 'status' })];

  const create = primary(outcome.button('Create an invitation', async () => {
    /** @type {Invitation} */
    const invitation = await send('POST', 'devices', {});
    open = { ...invitation, file: URL.createObjectURL(new Blob([invitation.jwt], { type: 'application/octet-stream' })) };
    update(progress);
    show();
    shown.querySelector('a')?.focus();
    return '';
  }));

  function show() {
    if (!open) return shown.replaceChildren(create);
    const save = primary(action('Save the file', open.file));
    // The app for Windows names the identity after the file, and refuses a name that it has.
    // Android offers the app only for a name whose first dot is that of .jwt.
    save.download = `${location.hostname.replaceAll('.', '-')}-${open.id.slice(-6)}.jwt`;
    shown.replaceChildren(save, qrCode(open.qr, 'The invitation as a QR code'),
      el('p', { class: 'muted' }, 'It works once, until ', time(open.expiresAt), '. Whoever uses it joins as you, so share it with nobody.'));
  }
  show();

  async function refresh() {
    const waiting = open;
    if (!waiting) return;
    const row = await send('GET', `devices/${waiting.id}`).catch((error) => {
      if (!hasStatus(error, 404)) throw error;
    });
    if (waiting !== open || row?.state === 'invited') return;
    forgetInvitation();
    show();
    update(progress, ...(row ? ['The device has joined. ', el('a', { href: address('services') }, 'See your services'), ', or ',
      el('a', { href: address('device', { id: waiting.id }) }, 'name the device'), '.'] : ['The invitation has expired or was removed. Create another one.']));
  }

  const element = card('With OpenZiti’s tunneler', steps(
    ['Install ', el('a', { href: DOWNLOADS, target: '_blank', rel: 'noreferrer' }, `${app}`), '.'],
    ['Get your invitation.', shown, outcome.element],
    [phone ? `In that tunneler, add an identity, and scan the code. If you are reading this on that phone, save the file and open it with the tunneler${key === 'android' ? ', or choose Select JWT File there' : ''}.`
      : 'Save the file. In that tunneler, add an identity from that JWT file, and enroll it.']), progress);
  return { element, refresh };
}

/** @type {(me: Me, wanted: string) => import('./parts.js').Page} */
export function add(me, wanted) {
  const key = Object.hasOwn(SYSTEMS, wanted) ? wanted : ownSystem();
  const { app, phone } = SYSTEMS[key];
  const choice = el('nav', { 'aria-label': 'System' }, ...Object.entries(SYSTEMS)
    .map(([each, { name }]) => el('a', { href: address('add', { system: each }), ...(each === key && { 'aria-current': 'true' }) }, name)));
  const forbidden = el('p', { class: 'warning' }, 'Your administrator does not allow OpenZiti’s tunnelers, and a phone needs one.');
  return {
    title: 'Add a device',
    tab: 'devices',
    parts: [{ element: choice }, ...(app && me.apps ? [withApp(key)] : phone ? [{ element: forbidden }] : []), ...(phone ? [] : [withUp(me, key)])],
  };
}
