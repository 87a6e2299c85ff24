/** A test of `exactly()` proves nothing if a fault that it lists never strikes, so each run counts them. */
import type { Count } from '../../../properties/counters.ts';
import {
  WAITING_FAULTS_SECTION,
  WRITTEN_FAULTS_SECTION,
} from '../../../reports/result/counts/written-faults.ts';
import type { World } from '../../../sim/world.ts';
import { strikeOf } from '../author/plan-parts.ts';
import type { Run } from './system-runtime.ts';

/** Call it when the run has ended. A shrunk plan may lack some of the entries. */
export function countWrittenFaults({ scenario: { written }, plan }: Run, world: World, count: Count): void {
  if (written === undefined) return;
  for (const episode of plan.world.episodes) {
    const entry = written.faults.get(episode.id);
    if (entry === undefined) continue;
    const { fromUs = Infinity } = strikeOf(episode, world.resolutions) ?? {};
    count(WRITTEN_FAULTS_SECTION, entry, fromUs <= world.nowUs ? 1 : 0);
    if ('match' in episode.when && episode.when.match.on === 'observation')
      count(WAITING_FAULTS_SECTION, entry, 0);
  }
  for (const { link, n } of plan.decisions ?? []) {
    const entry = written.messages.get(`${link} ${n}`);
    if (entry !== undefined) count(WRITTEN_FAULTS_SECTION, entry, world.sentOn(link) >= n ? 1 : 0);
  }
}
