/**
 * The totals of a campaign. The terminal, the page, JUnit and JSON all take them from here, so that they
 * cannot disagree. A figure that is counted in another way needs another name.
 */
import { sum } from 'd3-array';
import type { ScenarioTally } from './tally.ts';

export interface Summary {
  readonly runs: number;
  /** Runs with a violation that is not a known finding. */
  readonly violatingRuns: number;
  readonly virtualUs: number;
  readonly events: number;
  readonly observations: number;
  /** The operations of clients that ended, with any outcome. */
  readonly operations: number;
  /** Those among them that were checked for linearizability. */
  readonly operationsChecked: number;
  /** How often a host went down, whichever kind of fault was the reason. */
  readonly crashes: number;
  readonly crashesInFsync: number;
  /** Episodes of all kinds of partition, and rounds with failing links. */
  readonly partitions: number;
  readonly messagesLost: number;
}

export function summaryOf(scenarios: readonly ScenarioTally[]): Summary {
  const total = (of: (tally: ScenarioTally) => number): number => sum(scenarios, of);
  return {
    runs: total(({ seeds }) => seeds),
    violatingRuns: total(({ violations }) => new Set(violations.map(({ seed }) => seed)).size),
    virtualUs: total(({ virtualUs }) => virtualUs),
    events: total(({ events }) => events),
    observations: total(({ counts }) => counts.observations),
    operations: total(endedOperations),
    // Models also check the ends of sessions, and one operation may be known to several models.
    operationsChecked: total((tally) => Math.min(tally.counts.operationsChecked, endedOperations(tally))),
    crashes: total(({ counts }) => counts.crashes),
    crashesInFsync: total(({ counts }) => counts.crashesInFsync),
    partitions: total(({ counts }) => counts.partitions),
    messagesLost: total(({ counts }) => counts.messagesLost),
  };
}

function endedOperations({ counts }: ScenarioTally): number {
  return counts.operationsOk + counts.operationsFail + counts.operationsInfo;
}
