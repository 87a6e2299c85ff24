/** Tries the fixes of a race for `show` and `run`, and keeps their verdicts in its finding. */
import { hasUntried, type Fixes } from '../../../properties/programs/data/fixes.ts';
import { newFindingsOf, type ListedFailure, type ListedFinding } from '../../../reports/result/findings.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { formatFixes } from '../../../reports/backends/fix-lines.ts';
import type { CampaignOptions } from '../../engine/campaign/campaign-options.ts';
import { tuneEngine } from '../../engine/campaign/engine.ts';
import { orLost, unexpected } from '../../engine/campaign/replies.ts';
import { acquireWorker, WorkerLost, type RunWorker } from '../../engine/campaign/worker-thread.ts';
import { keepLastRun } from '../../engine/findings/last-run.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { pinnedOf } from '../../engine/replay/repro-file.ts';
import { checkedRef } from '../replay/checked-ref.ts';
import { eventLimitOf } from '../event-limit.ts';
import { withTrialDetail } from '../../../properties/backends/details.ts';
import { detailOf } from '../../../properties/finding.ts';

interface Attempt {
  readonly fixes: Fixes;
  readonly repro: Repro;
  readonly ref: ScenarioRef;
  readonly watchdogMs: number;
  readonly worker: RunWorker;
}

/** Returns the exit code. @throws InputError */
export async function showTriedFixes(
  campaign: CampaignTally,
  listed: ListedFinding,
  out: string,
  { eventLimitMs }: { readonly eventLimitMs?: number | undefined },
  outlet: Outlet,
): Promise<number> {
  const { number, finding } = listed;
  let fixes = detailOf(finding, 'trial')?.fixes;
  if (fixes === undefined) {
    const why =
      finding.rule === 'race' ? 'was stored without its possible fixes' : 'is no race of two requests';
    outlet.say([`Finding ${number} ${why}, so there is no fix to try.`]);
    return 0;
  }
  if (fixes.candidates.length > 0) {
    const path = listed.status === 'warning' ? null : listed.kind.example.repro;
    if (listed.status === 'warning' || path === null)
      throw new InputError('REPRO_NOT_FOUND', `finding ${number} has no repro, on which fixes are tried.`, [
        `try: ${listed.status === 'warning' ? listed.warning.toRule : 'fix or accept other findings'}, and run again`,
      ]);
    tuneEngine();
    const repro = await reproAt(path);
    const watchdogMs = eventLimitOf(undefined, eventLimitMs, repro);
    const ref = await checkedRef(repro, { what: path }, watchdogMs);
    const worker = acquireWorker();
    fixes = await tryInWorker({ fixes, repro, ref, watchdogMs, worker }, outlet).finally(() => worker.stop());
    keep(listed, fixes);
    keepLastRun(campaign, out);
  }
  outlet.say([`Finding ${number}: ${finding.message}`, '', ...formatFixes(fixes, number, outlet.style)]);
  return 0;
}

/** The part of `run`. Without enough time, the fixes stay untried, and the report names the command. */
export async function tryFixesOfWorst(
  campaign: CampaignTally,
  { scenarios, watchdogMs }: CampaignOptions,
  outlet: Outlet,
  end: AbortSignal,
): Promise<void> {
  const [worst] = newFindingsOf(campaign);
  const fixes = detailOf(worst?.finding, 'trial')?.fixes;
  if (worst?.kind.example.repro == null || fixes === undefined || !hasUntried(fixes)) return;
  const { ref } = scenarios.find(({ name }) => name === worst.scenario.about.name)!;
  // Before any wait, this is a worker of the campaign. A new one must first start all servers again.
  const worker = acquireWorker();
  try {
    const repro = await reproAt(worst.kind.example.repro);
    if (!end.aborted) keep(worst, await tryInWorker({ fixes, repro, ref, watchdogMs, worker }, outlet, end));
  } catch {
    // The finding stands. `show --try-fixes` reports the error.
  } finally {
    await worker.stop();
  }
}

async function reproAt(path: string): Promise<Repro> {
  return (await import('../../engine/replay/open-repro.ts')).openRepro(path);
}

async function tryInWorker(attempt: Attempt, outlet: Outlet, end?: AbortSignal): Promise<Fixes> {
  const { fixes, repro, ref, watchdogMs, worker } = attempt;
  const request = { type: 'try-fixes', ref, pinned: pinnedOf(repro), seed: repro.seed, fixes } as const;
  const stop = (): void => void worker.stop();
  end?.addEventListener('abort', stop, { once: true });
  outlet.redraw('  ▸ trying fixes in the simulated database');
  try {
    const reply = await orLost(worker.ask(request, watchdogMs));
    if (reply instanceof WorkerLost) return end?.aborted === true ? fixes : withoutVerdicts(fixes);
    if (reply.type !== 'tried-fixes') throw unexpected(reply);
    return reply.fixes;
  } finally {
    end?.removeEventListener('abort', stop);
    outlet.redraw('');
  }
}

function withoutVerdicts({ facts, candidates }: Fixes): Fixes {
  return {
    facts,
    candidates: candidates.map(({ loser: _, ...fix }) => ({
      ...fix,
      verdict: 'undecided',
      message: `There is no verdict on ${fix.name}: a run did not end.`,
    })),
  };
}

function keep({ kind }: ListedFailure, fixes: Fixes): void {
  kind.example = { ...kind.example, finding: withTrialDetail(kind.example.finding, { fixes }) };
}
