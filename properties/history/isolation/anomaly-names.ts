/** The usual name of an anomaly, and beside it the one of Adya, or of Elle where Adya has none. */
import type { Anomaly, Cycle, Dependency } from './anomaly.ts';
import { hasTwoInARow } from './levels.ts';
import type { TransactionTable } from './transaction-table.ts';

export type AnomalyName = readonly [usual: string, code: string];

const ofReads: { readonly [Kind in Exclude<Anomaly['kind'], 'cycle'>]: AnomalyName } = {
  'aborted-read': ['aborted read', 'G1a'],
  'intermediate-read': ['intermediate read', 'G1b'],
  duplicate: ['duplicate element', 'duplicate-elements'],
  'never-written': ['impossible read', 'garbage-read'],
  'incompatible-order': ['impossible read', 'incompatible-order'],
  'appends-out-of-order': ['impossible read', 'internal'],
  'own-write-missed': ['impossible read', 'internal'],
  'own-later-write': ['impossible read', 'future-read'],
  'non-repeatable-read': ['non-repeatable read', 'G-single'],
  'lost-update': ['lost update', 'G-single'],
};

/** By Adya's name: for a cycle of data alone, and for one that needs the order of a process or of time. */
const ofCycles = {
  G0: ['dirty write', 'reordered writes'],
  G1c: ['circular information flow', 'read of the future'],
  'G-single': ['read skew', 'stale read'],
  'G-nonadjacent': ['long fork', 'stale reads'],
  'G2-item': ['write skew', 'write skew'],
} as const;

export function nameOf(anomaly: Anomaly, table: TransactionTable): AnomalyName {
  return anomaly.kind === 'cycle' ? nameOfCycle(anomaly, table) : ofReads[anomaly.kind];
}

function nameOfCycle({ dependencies }: Cycle, { keyOfVersion }: TransactionTable): AnomalyName {
  const types = dependencies.map(({ type }) => type);
  const code = codeOf(types);
  const order = (['realtime', 'process'] as const).find((one) => types.includes(one));
  if (order !== undefined) return [ofCycles[code][1], `${code}-${order}`];
  const isOfOneKey = new Set(dependencies.map(({ version }) => keyOfVersion[version])).size === 1;
  const isLost = code === 'G-single' && isOfOneKey && !types.includes('wr');
  return isLost ? ofReads['lost-update'] : [ofCycles[code][0], code];
}

function codeOf(types: readonly Dependency['type'][]): keyof typeof ofCycles {
  const missed = types.filter((type) => type === 'rw').length;
  if (missed === 0) return types.includes('wr') ? 'G1c' : 'G0';
  if (missed === 1) return 'G-single';
  return hasTwoInARow(types) ? 'G2-item' : 'G-nonadjacent';
}
