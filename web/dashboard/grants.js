// The forms of `grant`, `approve` and `deny`.
import { link, time } from '../shared/dom.js';
import { data } from './api.js';
import { Mistake, change, command, field, input, p } from './form.js';
import { picker } from './picker.js';
import { own } from './preview.js';

/** @typedef {import('./form.js').Page} Page */

const UNITS = [604_800, 86_400, 3600, 60, 1];
const LONGEST_DAYS = 90;

/** @param {string} text */
function seconds(text) {
  const parts = /^(?:(\d+)w)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text)?.slice(1) ?? [];
  const sum = parts.reduce((total, digits, i) => total + Number(digits ?? 0) * UNITS[i], 0);
  if (sum < 1 || sum > LONGEST_DAYS * UNITS[1]) throw new Mistake([['duration', `'${text}' is no possible duration. Write one such as 30m, 2h or 7d, and at most ${LONGEST_DAYS}d.`]]);
  return sum;
}

const duration = () => input('duration', { required: '', value: '2h' });

/** @type {(who: string) => string} */
const nameOf = (who) => who.replace(/^(person|name):/, '');

const back = () => p(link('All requests and grants', 'grants'));

/** @param {{holderName: string, serviceName: string, expiresAt: string}} grant */
const granted = ({ holderName, serviceName, expiresAt }) => [p('This grant lets ', own(holderName), ' reach ', own(serviceName), ' until ', time(expiresAt), '.'), back()];

/** @type {(who: string, service: string) => Page} */
export function grant(who, service) {
  const holder = picker('who', ['person', 'machine'], { required: true, value: who, placeholder: 'Choose a person or machine' });
  const what = picker('service', ['service'], { required: true, value: service, placeholder: 'Choose a service' });
  const length = duration();
  const why = input('reason', { required: '', maxlength: '500' });

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const [name, text, reason] = [what.input.value, length.value.trim(), why.value];
    const durationSeconds = seconds(text);
    const { who: found, personId, identityId, serviceId = '', held } = await data('lookup', { who: holder.input.value.trim(), service: name });
    return {
      about: held.slice(0, 1).map(({ expiresAt }) => p('They have a grant for it already, until ', time(expiresAt), '.')),
      command: command('grant', [found, name], { for: text, reason }),
      verb: 'Grant',
      make: (send) => send('POST', 'grants', { personId, identityId, serviceId, durationSeconds, reason }).then(granted),
    };
  }

  const fields = [field('Who', holder.element), field('Service', what.element), field('For', length, 'Such as 30m, 2h or 7d.'), field('Reason', why)];
  return { title: 'Grant access', tab: 'grants', parts: [change(fields, prepare)] };
}

/**
 * The grant of a row. The command `grant` cannot choose among several.
 * @type {(who: string, service: string, id: string) => Promise<{path: `grants/${string}`, expiresAt: string, name: string, holder?: string}>}
 */
async function heldGrant(who, service, id) {
  const { who: holder, held } = await data('lookup', { who, service });
  const found = held.find((each) => each.id === id);
  if (!found) throw new Error('There is no such grant any more: it has expired, or somebody has ended it.');
  return { path: `grants/${encodeURIComponent(id)}`, expiresAt: found.expiresAt, name: nameOf(holder), ...(held.length === 1 && { holder }) };
}

/** @type {(who: string, service: string, id: string) => Page} */
export function extend(who, service, id) {
  const length = duration();

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const text = length.value.trim();
    const durationSeconds = seconds(text);
    const { path, expiresAt, name, holder } = await heldGrant(who, service, id);
    const later = new Date(Date.parse(expiresAt) + durationSeconds * 1000).toISOString();
    return {
      about: [p('The grant of ', own(name), ' will expire at ', time(later), ' instead of ', time(expiresAt), '.')],
      command: holder ? command('grant', [holder, service], { extend: text }) : command('api', ['POST', `${path}/extend`], { field: `durationSeconds=${durationSeconds}` }),
      verb: 'Extend',
      make: (send) => send('POST', `${path}/extend`, { durationSeconds }).then(granted),
    };
  }

  return { title: `${service} for ${nameOf(who)}`, kind: 'Extend a grant', tab: 'grants', parts: [change([field('By', length, 'Such as 30m, 2h or 7d.')], prepare)] };
}

/** @type {(who: string, service: string, id: string) => Page} */
export const end = (who, service, id) => ({
  title: `${service} for ${nameOf(who)}`, kind: 'End a grant', tab: 'grants', parts: [change([], async () => {
    const { path, expiresAt, name, holder } = await heldGrant(who, service, id);
    return {
      about: [p('This ends the grant of ', own(name), ', which would last until ', time(expiresAt), '.', holder ? '' : ' They have another one for this service, which stays.')],
      command: holder ? command('grant', [holder, service], { end: true }) : command('api', ['DELETE', path]),
      verb: 'End',
      make: (send) => send('DELETE', path).then(() => [p('The grant has ended.'), back()]),
    };
  })],
});

/** @type {(action: 'approve' | 'deny', id: string) => Page} */
export function decide(action, id) {
  const verb = action === 'approve' ? 'Approve' : 'Deny';
  const remark = input('comment', { maxlength: '500' });

  /** @returns {Promise<import('./form.js').Prepared>} */
  async function prepare() {
    const comment = remark.value.trim() || undefined;
    const { who, service, duration: length, reason } = await data(`requests/${encodeURIComponent(id)}`, {});
    return {
      about: [p(own(who.name), ' asks for ', own(service), ` for ${length}: `, own(reason))],
      command: command(action, [id], { comment }),
      verb,
      make: (send) => send('POST', `access-requests/${encodeURIComponent(id)}/${action}`, { comment })
        .then(({ status, warning }) => [p(`The request is ${status}. `, warning ?? ''), back()]),
    };
  }

  return { title: `${verb} a request`, tab: 'grants', parts: [change([field('Comment', remark, 'Optional. The requester sees it.')], prepare)] };
}
