/** The verdict of a replay without a violation. It follows the same rule as that of a campaign. */
import { hostsOf } from '../../../properties/run/hosts.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { unstruckFaultsIn } from '../../../reports/result/counts/written-faults.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import { addSeed, type ScenarioTally } from '../../../reports/result/tally.ts';
import { inWords, missedIn, uncalledChecksIn, type Untested } from '../../../reports/result/untested.ts';
import { neverRan } from '../../../reports/result/unchecked.ts';
import { decide } from '../../../reports/result/verdict.ts';
import { isPartlyChecked, caveatsOf } from '../../../reports/terminal/no-failure.ts';
import { formatUntested } from '../../../reports/terminal/terminal.ts';
import { formatPartlyChecked, formatUnchecked } from '../../../reports/terminal/unchecked-lines.ts';
import { columns, counted, duration, wrap } from '../../../reports/words/figures.ts';
import { formatUncalled } from '../../../reports/words/uncalled-checks.ts';
import { defined } from '../../../core/assert.ts';
import { replayRun, type Replayed, type ReplayOptions } from '../../engine/campaign/replay-run.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { emptyTallyOf } from '../../engine/project/scenario-tally.ts';
import { sections } from '../../../reports/layer.ts';

/** Prints the verdict of a seed. Returns the exit code. */
export function concludeSeed(replayed: Replayed, outlet: Outlet): number {
  const { result } = replayed;
  const { style } = outlet;
  const tally = tallyOfRun(replayed);
  const summary = `${counted(result.events, 'event')}, ${duration(result.virtualUs)} of virtual time, hash ${result.hash}.`;
  const [open] = result.undecided;
  const verdict = decide({ undecided: open !== undefined, untested: missedIn(tally) });
  if (open !== undefined) {
    outlet.say([
      `${style.warn('Undecided:')} ${open.property}: ${open.message.replace(/\.$/, '')}. ${summary}`,
    ]);
    return exitCodes[verdict];
  }
  const uncalled = uncalledChecksIn(tally);
  const notCalled = uncalled.length === 0 ? '' : ` ${formatUncalled(uncalled)}`;
  outlet.say([
    uncalled.length > 0 || isPartlyChecked(tally)
      ? `${style.warn('Not all was checked:')} nothing was violated in ${summary}${notCalled}`
      : `${style.good('Passed:')} ${summary}`,
    ...caveatsOf([tally]).map(({ sentence }) => sentence),
    ...(result.switchedOff.includes('progress') ? ['This seed does not check progress.'] : []),
    ...sections.flatMap((section) => section.replay?.(result.counters) ?? []),
    ...formatUntested(tally),
    ...formatUncheckedOfRun(replayed),
  ]);
  return exitCodes[verdict];
}

export function formatUncheckedOfRun(replayed: Replayed): readonly string[] {
  const tally = tallyOfRun(replayed);
  return [...formatUnchecked(tally), ...formatPartlyChecked([tally])];
}

/**
 * A repro that passes says that a fix works, so it must still test what failed. Prints why it does not, and
 * returns the exit code.
 */
export async function concludeRepro(
  replayed: Replayed,
  repro: Repro,
  options: Pick<ReplayOptions, 'ref' | 'watchdogMs'>,
  outlet: Outlet,
): Promise<number> {
  const untested = [
    ...unstruckFaultsIn(replayed.result.counters),
    ...(await whyPropertyIsDead(replayed, repro, options)),
  ];
  for (const reason of untested)
    outlet.say(wrap(`${outlet.style.warn('Not tested:')} ${inWords(reason)}.`, columns));
  return exitCodes[decide({ untested })];
}

/** After a fix, a shrunk run may end before its property hears anything, so the whole seed decides. */
async function whyPropertyIsDead(
  replayed: Replayed,
  { violation: { property }, shrunkFrom, seed }: Repro,
  options: Pick<ReplayOptions, 'ref' | 'watchdogMs'>,
): Promise<readonly Untested[]> {
  if (neverRan(property, tallyOfRun(replayed)) === null) return [];
  const whole = await replayRun({ ...options, seed: shrunkFrom?.seed ?? seed, repro: null }, acquireWorker);
  const details = whole.result.findings.length > 0 ? null : neverRan(property, tallyOfRun(whole));
  return details === null ? [] : [{ why: `the property ${property} had nothing to check`, details }];
}

function tallyOfRun(replayed: Replayed): ScenarioTally {
  const { result } = replayed;
  const described = defined(replayed.described, 'a run without a violation has ended');
  const tally = emptyTallyOf(described, { first: result.seed, seeds: 1 });
  addSeed(tally, result, hostsOf(replayed), null);
  return { ...tally, part: 'one-seed' };
}
