// One row for all records of an action. ActionRow.java has the same rules.

/** @typedef {import('./history.js').Row} Row */

const MOST_SAID = 8;

/** @type {(rows: Row[], column: 'person' | 'device' | 'service') => import('./history.js').Named} */
const shared = (rows, column) => (new Set(rows.map((row) => row[column]?.id)).size === 1 ? rows[0][column] : null);

/** @type {(records: Row[]) => Row} */
function joined(records) {
  if (records.length === 1) return records[0];
  const saying = records.filter(({ summary }) => summary);
  const all = saying.length > 0 ? saying : records;
  // A change names its author, and a grant may only follow from a request.
  const kind = ['change', 'request'].find((each) => all.some((row) => row.kind === each)) ?? all[0].kind;
  const heads = all.filter((row) => row.kind === kind);
  const said = all.slice(0, MOST_SAID).map((row) => row.summary || row.detail).reverse();
  return {
    ...heads[0],
    person: shared(heads, 'person'),
    device: shared(heads, 'device'),
    service: shared(all.filter(({ service }) => service), 'service'),
    allowedBy: [],
    said: [...said, ...(all.length > MOST_SAID ? [`and ${all.length - MOST_SAID} more`] : [])],
    records: records.length,
  };
}

/** @type {(records: Row[]) => Row[]} */
export function byAction(records) {
  /** @type {Map<string | number, Row[]>} */
  const actions = new Map();
  records.forEach((record, place) => {
    const key = record.actionId || place;
    if (!actions.get(key)?.push(record)) actions.set(key, [record]);
  });
  return [...actions.values()].map(joined);
}
