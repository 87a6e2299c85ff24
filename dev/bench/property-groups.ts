/** The groups in which the cost of checkers is reported: families of properties, and what they share. */
import { waitsEnd } from '../../properties/liveness/waits-end.ts';
import { deadWaiterPassedOver } from '../../properties/locks/dead-waiter-passed-over.ts';
import { givenUpTakenBack } from '../../properties/locks/given-up-taken-back.ts';
import { sessionKept } from '../../properties/sessions/session-kept.ts';
import { coordinationSafety } from '../../scenarios/catalogue/standards.ts';

interface PropertyGroup {
  /** Never changes. */
  readonly id: string;
  readonly label: string;
  /** The `family` that its properties state. */
  readonly family?: string;
}

/** Shared code: tracking of logs and of the history, and dispatch of observations. */
export const sharedGroup: PropertyGroup = { id: 'shared', label: 'shared: books, dispatch' };
/** Garbage collection for the whole run, including the checkers. */
const garbageGroup: PropertyGroup = { id: 'garbage', label: 'collecting all garbage' };
/** One expensive property of the family `locks`, which also watches barriers and values. */
const limitsGroup: PropertyGroup = { id: 'limits', label: 'limits' };

export const propertyGroups: readonly PropertyGroup[] = [
  { id: 'raft-and-sessions', label: 'Raft, sessions', family: 'raft' },
  { id: 'locks', label: 'locks, leases, tokens', family: 'locks' },
  { id: 'barriers', label: 'barriers', family: 'barriers' },
  { id: 'causality-and-merges', label: 'causality, laws of merges', family: 'values' },
  limitsGroup,
  { id: 'linearizability', label: 'linearizability', family: 'histories' },
  sharedGroup,
  garbageGroup,
];

const familyOfProperty = new Map(
  [...coordinationSafety, sessionKept, deadWaiterPassedOver, givenUpTakenBack, waitsEnd].map(
    ({ id, family }) => [id, family],
  ),
);

/**
 * Returns the group of a function.
 * @param name name of the function in the profile
 * @param url `file:///…/properties/raft/vote-once.js`
 * @returns `null` if it does not belong to a checker
 */
export function groupOf(name: string, url: string): string | null {
  if (url === '') return name === '(garbage collector)' ? garbageGroup.id : null;
  const file = /\/properties\/(.+)\.[jt]s$/.exec(url)?.[1];
  if (file === undefined) return null;
  if (/\/limits-[a-z-]+$/.test(file)) return limitsGroup.id;
  const family = familyOf(file);
  return (propertyGroups.find((group) => group.family === family && family !== undefined) ?? sharedGroup).id;
}

/**
 * A property has a file of its own, with its id as the name. Files that properties of a family share begin
 * with its name: `barrier-states`.
 */
function familyOf(file: string): string | undefined {
  if (/^raft\/((members|replication)\/)?[^/]+$/.test(file)) return 'raft';
  if (/^(watches\/|keys\/(ephemeral-keys|listing-exact))/.test(file)) return 'locks';
  if (file.startsWith('history/linearizability/')) return 'histories';
  const name = file.slice(file.lastIndexOf('/') + 1);
  return familyOfProperty.get(name) ?? `${name.split('-')[0]}s`;
}
