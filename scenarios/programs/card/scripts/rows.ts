/**
 * The rows of a report card whose runs are *scripts*. A script tests a user's lock with one fault at one step
 * of the library, and a row has the scripts of one kind of fault.
 */
import type { CardLayout } from '../../../../properties/programs/data/card.ts';
import type { Setting } from '../setting.ts';
import type { WorkerFault } from './script.ts';

type Row = CardLayout['rows'][number];

export const rowsByFault: { readonly [Fault in WorkerFault]: Row } = {
  pause: { id: 'long-pauses', title: 'long pauses', scripts: 'steps' },
  kill: { id: 'worker-killed', title: 'worker killed', scripts: 'steps' },
  lost: { id: 'lost-responses', title: 'lost responses', scripts: 'steps' },
  held: { id: 'held-requests', title: 'requests held up', scripts: 'steps' },
  dropped: { id: 'lost-requests', title: 'lost requests', scripts: 'steps' },
  overtaken: { id: 'overtaken', title: 'paused for two turns', scripts: 'steps' },
  vacated: { id: 'vacated', title: 'a rival came and went', scripts: 'steps' },
  cut: { id: 'partitions', title: 'partitions', scripts: 'steps' },
};

export const outageRow: Row = { id: 'minority-away', title: 'minority of servers away', scripts: 'outages' };

export const restartRow: Row = { id: 'restart-at-step', title: 'restart of a server', scripts: 'outages' };
export const failoverRow: Row = {
  id: 'failover-at-step',
  title: 'failover of the master',
  scripts: 'outages',
};

/** The fewest servers of which some can fail while a majority remains. */
export const MAJORITY_FROM = 3;

/** Pauses come first, because they show the most. */
export function scriptFaultsOf({ kind, serverHosts, renews }: Setting): readonly WorkerFault[] {
  const ofRenewed: readonly WorkerFault[] = renews ? ['vacated'] : [];
  const ofLocks: readonly WorkerFault[] = kind === 'barrier' ? [] : ['overtaken'];
  const ofNetwork: readonly WorkerFault[] =
    serverHosts.length === 0 ? [] : ['lost', 'dropped', 'held', 'cut'];
  return ['pause', ...ofLocks, ...ofRenewed, 'kill', ...ofNetwork];
}

export function scriptedRowsOf(setting: Setting): readonly Row[] {
  // The death of a participant ends its barrier, and the others go on with a new name (`crew.ts`).
  const afterKill = { ...rowsByFault.kill, title: 'rounds after a kill' };
  const ofSteps = scriptFaultsOf(setting).map((fault) =>
    fault === 'kill' && setting.kind === 'barrier' ? afterKill : rowsByFault[fault],
  );
  const { kind, serverHosts, failoverUs } = setting;
  const hasHolder = kind !== 'barrier' && serverHosts.length > 0;
  return [
    ...ofSteps,
    ...(serverHosts.length >= MAJORITY_FROM ? [outageRow] : []),
    ...(hasHolder ? [restartRow] : []),
    ...(hasHolder && failoverUs > 0 ? [failoverRow] : []),
  ];
}
