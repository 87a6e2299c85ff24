/** A finding in a result or a repro. Those have the fields of its detail beside its own, and no tag. */
import type { Finding } from '../../properties/finding.ts';
import { detailKinds } from '../layer.ts';

/** The details of the testbed. Reports read them directly, so they need only their keys. */
const ofTestbed = [
  { kind: 'history', keys: ['detailRoles', 'fields', 'needsDetails'] },
  { kind: 'heard', keys: ['heardKinds'] },
  { kind: 'raft', keys: ['raftRule', 'breach'] },
  { kind: 'lost-folder', keys: ['consequence'] },
];

const allKinds = () => [...detailKinds.values(), ...ofTestbed];

export function storedFinding(given: Finding): Omit<Finding, 'detail'> {
  const { detail, ...finding } = given;
  // A user's property may have a `detail` of its own, which stays as it is.
  if (!allKinds().some(({ kind }) => kind === detail?.kind)) return given;
  const { kind: _, ...fields } = detail!;
  return { ...finding, ...fields };
}

export function findingIn(stored: object): Finding {
  const found = allKinds().find(({ keys }) => keys.some((key) => key in stored));
  if (found === undefined) return stored as Finding;
  const fields = (isOfDetail: boolean): object =>
    Object.fromEntries(Object.entries(stored).filter(([key]) => found.keys.includes(key) === isOfDetail));
  return { ...fields(false), detail: { kind: found.kind, ...fields(true) } } as Finding;
}
