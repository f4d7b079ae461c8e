// The types of the data that the controller sends to both pages.

/** @typedef {{first: string[], total: number}} Names */
/** @typedef {{kind: 'person' | 'identity', name: string, who: string}} Who */
/** @typedef {{id: string, who: Who, device: string, service: string, duration: string, reason: string, askedAt: string, expiresAt: string, status: string, decidedBy: string, comment: string}} Request */

export {};
