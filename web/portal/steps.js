// The three steps to a device's first connection. Each is marked as done only when the controller has seen it.
import { address, button, el, state, update } from '../shared/dom.js';
import { refreshNow } from '../shared/table.js';
import { PERSON } from '../shared/sso.js';
import { presence } from './devices.js';
import { action, primary } from './parts.js';
import { connect } from './services.js';
import { load, send } from './session.js';

/** @typedef {Api.OwnDevicesRow} Device */
/** @typedef {import('../shared/dom.js').Child} Child */

/**
 * @typedef {object} Way
 * @property {string} key of the system
 * @property {[string, ...Child[]]} join the first step's title and content
 * @property {[string, ...Child[]]} start the second step's
 * @property {() => (devices: Device[]) => void} [watch] is called before each poll, and its result after it
 */

/** The devices that had joined before. A phone may reload the page while its owner is in the tunneler. */
const KNOWN = 'ziti-pekko-devices';

/** Whoever leaves the page comes back for another device. */
export const forgetNewcomer = () => sessionStorage.removeItem(KNOWN);

/** @type {(key: string, joined: Device[]) => Device | undefined} */
function newcomer(key, joined) {
  const owner = `${sessionStorage.getItem(PERSON)} ${key}`;
  /** @type {{owner: string, ids: string[]} | null} */
  const known = JSON.parse(sessionStorage.getItem(KNOWN) ?? 'null');
  if (known?.owner === owner) return joined.filter(({ id }) => !known.ids.includes(id)).pop();
  sessionStorage.setItem(KNOWN, JSON.stringify({ owner, ids: joined.map(({ id }) => id) }));
  return undefined;
}

/** @type {(number: number, title: string, ...content: Child[]) => {element: HTMLElement, body: HTMLElement, status: HTMLElement}} */
function step(number, title, ...content) {
  const [body, status] = [el('div', { class: 'stack' }, ...content), el('p', { role: 'status' })];
  return { element: el('li', { class: 'card body' }, el('h2', {}, `${number}. ${title}`), body, status), body, status };
}

/** @type {(apps: boolean) => Promise<Child[]>} */
async function suggestion(apps) {
  const { rows } = /** @type {Found<Api.OwnServicesRow>} */ (await load('services', { limit: '20' }));
  const usable = rows.filter(({ access }) => access && access.addresses.total > 0);
  // SSH may need a key first.
  const row = usable.find(({ access, state: now }) => now === 'online' && !access?.ssh) ?? usable[0];
  const all = el('a', { href: address('services') }, 'your services');
  return row?.access ? [el('p', {}, 'On that device, connect to ', el('bdi', {}, row.name), ', or to another of ', all, '.'), ...connect({ ...row.access, url: '' }, row.name, apps)]
    : [el('p', {}, 'No service with an address is open to you yet. Ask for one of ', all, ', or tell your administrator.')];
}

/** @type {(way: Way, apps: boolean) => import('../shared/table.js').Part} */
export function steps({ key, join, start, watch }, apps) {
  const [first, second, third] = [step(1, ...join), step(2, ...start), step(3, 'Connect to a service')];
  const another = button('Add another device', () => {
    forgetNewcomer();
    refreshNow();
  });
  const after = el('div', { class: 'actions', hidden: '' }, primary(action('See your services', address('services'))), another);
  let reached = { id: '', service: '', unknown: false };

  async function refresh() {
    const seen = watch?.();
    const { rows } = /** @type {Found<Device>} */ (await load('devices', { limit: '100' }));
    seen?.(rows);
    // A browser and a revoked device cannot be named.
    const device = newcomer(key, rows.filter((row) => row.state !== 'invited' && row.chosen !== null));
    if (reached.id !== device?.id) reached = { id: device?.id ?? '', service: '', unknown: false };
    const online = device?.state === 'online';
    first.body.hidden = Boolean(device);
    after.hidden = !device;
    update(first.status, ...(device ? [state('good', `${device.host} has joined.`), ' ', el('a', { href: address('device', { id: device.id }) }, 'Rename it')]
      : [state('idle', 'Waiting for the device to join…')]));
    second.body.hidden = online;
    update(second.status, ...(!device ? [] : online ? [state('good', `${device.host} is online.`)]
      : [device.state === 'offline' ? state('idle', `Waiting for ${device.host} to come online…`) : presence(device)]));
    if (device && !reached.service) {
      const [found, advice] = await Promise.all([send('GET', `connections/${device.id}`), suggestion(apps)]);
      if (reached.id !== device.id || reached.service) return;
      reached = { id: device.id, ...found };
      update(third.body, ...advice);
    }
    if (!device) update(third.body, el('p', {}, 'Once the device has joined, you get an address to try.'));
    third.body.hidden = Boolean(reached.service);
    update(third.status, ...(!device ? [] : [reached.service ? state('good', `${device.host} has connected to ${reached.service}.`)
      : reached.unknown ? state('warn', 'This page may miss the connection, because it cannot read the whole history.') : state('idle', 'Waiting for the first connection…')]));
  }
  return { element: el('div', { class: 'stack' }, el('ol', { class: 'joining' }, first.element, second.element, third.element), after), refresh };
}
