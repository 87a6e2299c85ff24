/** Outcomes by hand, so that the rules are tested without a world. */
import type { Json } from '../../../core/observe-requests.ts';
import { areaOfKey } from './areas.ts';
import type { DataChange, Outcome, OwnedStep, Owner, Response } from './outcome.ts';
import type { Roles } from './roles.ts';

export const roles = (more: Partial<Roles> = {}): Roles => ({
  idle: [],
  routine: [],
  jobs: [],
  read: ['db/orders', 'db/items', 'db/products', 'db/admins', 'db/invoices'],
  caches: [],
  queues: [],
  incidental: [],
  ...more,
});

export function row(table: string, id: Json, before: Json | undefined, after: Json | undefined): DataChange {
  return { kind: 'record', area: `db/${table}`, name: table, key: { id }, before, after };
}

export const added = (table: string, id: Json, fields: object = {}): DataChange =>
  row(table, id, undefined, { id, ...fields });

export function key(
  name: string,
  before: Json | undefined,
  after: Json | undefined,
  expiresInMs?: number,
): DataChange {
  return { kind: 'key', area: areaOfKey('cache', name), name, before, after, expiresInMs };
}

export function charge(after: Json, more: Partial<DataChange> = {}): DataChange {
  return { kind: 'request', area: 'bank/', name: 'POST /charges', after, ...more };
}

/** A step that commits to these areas. It is answered at `atUs`. */
export function step(
  owner: Owner,
  name: string,
  commits: readonly string[],
  atUs = 0,
  more: Partial<OwnedStep> = {},
): OwnedStep {
  return {
    owner,
    request: `${name} ${atUs}`,
    name,
    text: name,
    values: [],
    facts: { kind: 'command', name, shape: name, effect: 'reads', syntax: 'words' },
    to: 'database',
    sender: 1,
    server: 0,
    connection: '1',
    root: { kind: 'call', id: 1 },
    takenUs: atUs,
    answeredUs: atUs,
    status: null,
    blocks: false,
    isLookup: commits.length === 0,
    canStop: false,
    reads: [],
    writes: commits,
    commits,
    hasResult: true,
    keys: [],
    rows: [],
    handler: '',
    place: '',
    stack: [],
    ...more,
  };
}

function responseOf(status: number | null): Response | null {
  if (status === null) return null;
  const result = status >= 500 ? 'failed' : status >= 400 ? 'refused' : 'succeeded';
  return { status: String(status), result, body: '' };
}

export function outcome(
  statuses: readonly (number | null)[],
  changes: readonly DataChange[],
  steps: readonly OwnedStep[] = [],
): Outcome {
  return { responses: statuses.map(responseOf), changes, steps, hit: null, hitUntilUs: 0 };
}
