// The forms of `grant`, `approve` and `deny`.
import { link, time } from '../shared/dom.js';
import { hasStatus } from '../shared/http.js';
import { manage } from './api.js';
import { Mistake, change, command, field, input, p } from './form.js';
import { picker } from './picker.js';
import { own, previewOf } from './preview.js';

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

  async function prepare() {
    const [name, text, reason] = [what.input.value, length.value.trim(), why.value];
    const durationSeconds = seconds(text);
    const report = await previewOf('grant', { who: holder.input.value.trim(), service: name });
    const { personId, identityId, serviceId } = report;
    return {
      report,
      about: report.held.slice(0, 1).map(({ expiresAt }) => p('They have a grant for it already, until ', time(expiresAt), '.')),
      command: command('grant', [report.who, name], { for: text, reason }),
      verb: 'Grant',
      make: () => manage('POST', 'grants', { personId, identityId, serviceId, durationSeconds, reason }).then(granted),
    };
  }

  const fields = [field('Who', holder.element), field('Service', what.element), field('For', length, 'Such as 30m, 2h or 7d.'), field('Reason', why)];
  return { title: 'Grant access', tab: 'grants', parts: [change(fields, prepare)] };
}

/** @type {(who: string, service: string) => Page} */
export function extend(who, service) {
  const length = duration();

  async function prepare() {
    const text = length.value.trim();
    const durationSeconds = seconds(text);
    const report = await previewOf('extend', { who, service });
    const [{ id, expiresAt }] = report.held;
    const later = new Date(Date.parse(expiresAt) + durationSeconds * 1000).toISOString();
    return {
      report,
      about: [p('The grant of ', own(nameOf(report.who)), ' will expire at ', time(later), ' instead of ', time(expiresAt), '.')],
      command: command('grant', [report.who, service], { extend: text }),
      verb: 'Extend',
      make: () => manage('POST', `grants/${encodeURIComponent(id)}/extend`, { durationSeconds }).then(granted),
    };
  }

  return { title: `${service} for ${nameOf(who)}`, kind: 'Extend a grant', tab: 'grants', parts: [change([field('By', length, 'Such as 30m, 2h or 7d.')], prepare)] };
}

/** @type {(who: string, service: string) => Page} */
export const end = (who, service) => ({
  title: `${service} for ${nameOf(who)}`, kind: 'End a grant', tab: 'grants', parts: [change([], async () => {
    const report = await previewOf('end', { who, service });
    return {
      report,
      about: [p('This ends ', report.held.length > 1 ? `all ${report.held.length} grants` : 'the grant', ' of ', own(nameOf(report.who)), ', which would last until ', time(report.held[0].expiresAt), '.')],
      command: command('grant', [report.who, service], { end: true }),
      verb: 'End',
      async make() {
        for (const { id } of report.held) {
          await manage('DELETE', `grants/${encodeURIComponent(id)}`).catch((error) => {
            // It may expire meanwhile.
            if (!hasStatus(error, 404)) throw error;
          });
        }
        return [p('The grant has ended.'), back()];
      },
    };
  })],
});

/** @type {(action: 'approve' | 'deny', id: string) => Page} */
export function decide(action, id) {
  const verb = action === 'approve' ? 'Approve' : 'Deny';
  const remark = input('comment', { maxlength: '500' });

  async function prepare() {
    const comment = remark.value.trim() || undefined;
    const report = await previewOf(action, { request: id });
    const { who, service, duration: length, reason } = report.request;
    return {
      report,
      about: [p(own(who.name), ' asks for ', own(service), ` for ${length}: `, own(reason))],
      command: command(action, [id], { comment }),
      verb,
      make: () => manage('POST', `access-requests/${encodeURIComponent(id)}/${action}`, { comment })
        .then(({ status, warning }) => [p(`The request is ${status}. `, warning ?? ''), back()]),
    };
  }

  return { title: `${verb} a request`, tab: 'grants', parts: [change([field('Comment', remark, 'Optional. The requester sees it.')], prepare)] };
}
