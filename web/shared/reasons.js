// The words of the pages for the controller's reasons. Its own messages advise commands and network files.

/** @typedef {Record<string, string>} Values */

/**
 * By the codes of Reason.java.
 * @type {Record<string, (values: Values) => string>}
 */
const WORDS = {
  NOT_ADMINISTRATOR: () => "you are not in the administrators' group. Your services and devices are in the portal.",
  NOT_PROVISIONED: () =>
    'your account has no access to this network yet. Ask an administrator to assign you to it at the login provider.',
  APPROVAL_NEEDED: () =>
    'this browser needs an administrator’s approval, because a device of yours was removed or you were logged out. ' +
    'Ask an administrator to end your sessions at the login provider and to approve you, and then log in again.',
  LOGIN_TOO_OLD: () => 'log in again first, with your password and a code.',
  NO_ACCOUNT_WHILE_REVOKED: ({ name }) => `'${name}' is revoked. Undo that first, on their page`,
  ACCOUNT_SET_UP: ({ name }) =>
    `'${name}' has set up their account. If they have lost their password or their app, check that box below`,
  NOBODY_TO_RESET: ({ name }) => `no person is named '${name}', so there is no account to reset`,
  BECOMES_ADMINISTRATOR: ({ group, name }) =>
    `the group '${group}' would make '${name}' an administrator. Confirm that below, or take the group away`,
  FORMER_NAME: ({ name }) =>
    `'${name}' once meant another person, whose accounts in web apps would pass to this one. ` +
    'Choose another name, or confirm below',
  SHARED_GROUPS: ({ uses }) =>
    `this network has groups of its own. If the provider shares their names, its members get ${uses}. Choose one`,
  UNKNOWN_IDENTITY: ({ name, similar }) => `no machine, person or group is named '${name}'${similar}`,
  UNKNOWN_NAME: ({ name, similar }) => `no machine, person or group is named '${name}'${similar}`,
  UNKNOWN_PERSON: ({ name, similar }) =>
    `no person is named '${name}'. A person exists after an invitation or a login${similar}`,
  EMPTY_GROUP: ({ name, similar }) => `group '${name}' has no members yet${similar}`,
  NOBODY_ALLOWED: ({ service }) => `is empty, so it lets nobody reach '${service}'`,
  CHANGED_BY_OTHERS: ({ service }) =>
    `the entities of service '${service}' were changed by other commands, so this form cannot change them`,
  PORT_MOVES: ({ from, to, port }) =>
    `the address that clients use changes from ${from} to ${to}: ` +
    `to keep their port, set “Port”, under “More options”, to ${port}`,
  URL_WITHOUT_WEB: ({ target }) => `is a URL, which is only for a web app: choose “Web app”, or write ${target}`,
  BAD_WEB_NAME: ({ name }) =>
    `'${name}' cannot begin a DNS name (expected: up to 63 letters, digits and inner hyphens): choose one`,
  NAME_PER_MACHINE: () =>
    'is only for an SSH service on one named host, because each machine keeps its own name: remove it',
  BAD_ITEM: ({ item, expected }) => `'${item}': ${expected}`,
  PRIVATE_ADDRESS: ({ address }) =>
    `address ${address} is refused: it is private. ` +
    'Only a webhook in the controller’s config file may use such an address',
};

/** @type {(message: string, reason?: Api.Reason) => string} */
export const inWords = (message, reason) => (reason && WORDS[reason.code]?.(reason.values)) ?? message;
