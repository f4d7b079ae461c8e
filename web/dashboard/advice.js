// The server words its advice for commands and network files. This words it for the pages.
import { time } from '../shared/dom.js';

/** @type {[RegExp, string][]} */
const FOR_FORMS = [
  [/^no identity (is named|has the name or id) /, 'no machine, person or group is named '],
  [/: create it with 'invite .*', or under identities in a network file/s, ''],
  [/: see 'list people'|; 'list groups' shows the known ones| \(--name ''\)| with --web-name \(in a file, webName\)/g, ''],
  [/^(roleAttributes|localGroups) (?=')/, ''],
  [/set 'port' to/, 'set “Port”, under “More options”, to'],
  [/add --web, or write/, 'choose “Web app”, or write'],
  [/: to overwrite that, repeat with --replace and all options$/, ', so this form cannot change them'],
  [/ allows nobody to dial /, ' lets nobody reach '],
  [/To allow it, add it to a webhook in the config file.*/, 'Only a webhook in the controller’s config file may use such an address'],
];

/** @type {Record<string, string>} Of two that begin alike, the longer one comes first. */
const FOR_STEPS = {
  'no Dial policy': 'no policy', 'no Bind policy': 'no policy', 'Bind policy': 'hosting policy',
  'Dial one of': 'Connect to one of', 'Dial from': 'Connect from', 'Dial as': 'Connect as', 'they dial': 'they connect', 'may dial': 'may connect',
  'the dial': 'the connection', 'this dial': 'this connection', 'last dial': 'last connection', 'dials': 'connections', 'dial': 'reach',
  'circuits': 'connections', 'terminator': 'host', 'let grants lift verification': 'let apps with a grant connect without proof',
};

/** A quoted name, and the reason that follows a grant's end, match only so that they stay as they are. */
const TERMS = new RegExp(`(?<!\\w)'[^']*'|(?<=\\dZ): .*|: lifted by |\\b(?:${Object.keys(FOR_STEPS).join('|')})\\b`, 'gs');

/**
 * A text of `explain` in the words of the pages.
 * @type {(text: string) => string}
 */
export const reworded = (text) => text.replace(TERMS, (term) => (term === ': lifted by ' ? '; no proof from ' : FOR_STEPS[term] ?? term));

/**
 * The same with local times.
 * @type {(text: string) => import('../shared/dom.js').Child[]}
 */
export const told = (text) => reworded(text).split(/(\d{4}-\d\d-\d\dT[\d:.]+Z)/).map((part, i) => (i % 2 && Date.parse(part) ? time(part) : part));

/**
 * A message of the server as a whole sentence.
 * @param {string} message
 */
export function sentence(message) {
  const text = FOR_FORMS.reduce((worded, [pattern, words]) => worded.replace(pattern, words), message);
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.?]$/.test(text) ? '' : '.'}`;
}
