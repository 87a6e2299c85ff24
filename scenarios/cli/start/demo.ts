/** Shows the three uses: seeded faults, the replay of a failing seed, and a linearizability report. */
import assert from 'node:assert';
import { join } from 'node:path';
import type { CampaignTally } from '../../../reports/result/tally.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { verdictOf } from '../../../reports/result/verdict.ts';
import { formatReplay, replayAnswer } from '../../../reports/terminal/replay-answer.ts';
import { formatEnd, formatScenario, formatViolations } from '../../../reports/terminal/terminal.ts';
import { replayCommand } from '../../../reports/words/commands.ts';
import { columns, wrap } from '../../../reports/words/figures.ts';
import { runCampaign } from '../../engine/campaign/campaign.ts';
import { describeSources } from '../../engine/campaign/describe-sources.ts';
import { tuneEngine } from '../../engine/campaign/engine.ts';
import { replayFacts, replayRun } from '../../engine/campaign/replay-run.ts';
import { defaultWatchdogMs } from '../../engine/campaign/replies.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { stopOnSignal } from '../../engine/input/stop-on-signal.ts';
import { checkWritable } from '../../engine/input/whole-file.ts';
import { endWithReader, Outlet, sayProblem, standardOut } from '../../engine/output/outlet.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { openRepro } from '../../engine/replay/open-repro.ts';
import { writeRepro } from '../../engine/replay/repro-file.ts';
import '../../layers.ts';
import { endWithNpm } from '../npm-above.ts';
import { writePage } from '../replay/page-file.ts';
import { checkMachine, exitCodeOf, problemOf } from '../problems.ts';
import { pageRequest } from '../replay/replay.ts';
import { pick } from '../select.ts';
import { formatCaught, formatChecked, headings, nextSteps, notCaught } from './words.ts';

const watchdogMs = defaultWatchdogMs;

interface Campaign {
  readonly names: readonly string[];
  readonly seeds: number;
}

interface Demo {
  /** It must pass. */
  readonly core: Campaign;
  /** It must fail. */
  readonly planted: Campaign;
  readonly out: string;
}

const usualDemo: Demo = {
  core: { names: ['leader-crash', 'lock-storm', 'barrier-churn'], seeds: 5 },
  planted: { names: ['planted/read-by-role'], seeds: 2 },
  out: standardOut,
};

/** @returns the exit code */
export async function runDemo(demo = usualDemo): Promise<number> {
  endWithReader();
  endWithNpm();
  try {
    checkMachine();
    checkWritable(demo.out);
    tuneEngine();
    return await showUses(demo, stopOnSignal());
  } catch (error) {
    const problem = problemOf(error);
    // The usual advice names options, which the demo does not take.
    const next =
      problem.code === 'OUT_NOT_WRITABLE' ? ['try: a clone in a folder of your own'] : problem.next;
    sayProblem({ ...problem, next });
    return exitCodeOf(error);
  }
}

async function showUses({ core, planted, out }: Demo, stop: AbortSignal): Promise<number> {
  const outlet = new Outlet(undefined, false);
  const { style } = outlet;
  outlet.say(headings.faults(core.names, core.seeds, style));
  const { tally: ofCore } = await campaignOf(core, out, outlet, stop);
  if (verdictOf(ofCore) !== 'held') return giveUp(ofCore, outlet);
  outlet.say(formatChecked(ofCore));

  outlet.say(headings.planted(planted.names, planted.seeds, style));
  const { tally: ofBug, refs } = await campaignOf(planted, out, outlet, stop);
  if (verdictOf(ofBug) === 'held') {
    outlet.say([notCaught(style)]);
    return exitCodes.violated;
  }
  if (verdictOf(ofBug) !== 'violated') return giveUp(ofBug, outlet);
  const caught = ofBug.scenarios[0]?.kinds[0]?.example;
  assert(caught !== undefined && refs[0] !== undefined);
  if (caught.repro === null) throw new InputError('OUT_NOT_WRITABLE', ofBug.reproLost ?? '', []);
  outlet.say(formatCaught(caught));

  const code = await replayAndReport(refs[0], caught.repro, join(out, 'linearizability.html'), outlet, stop);
  if (code === exitCodes.held) outlet.say(nextSteps(style));
  return code;
}

async function campaignOf(
  { names, seeds }: Campaign,
  out: string,
  outlet: Outlet,
  stop: AbortSignal,
): Promise<{ readonly tally: CampaignTally; readonly refs: readonly ScenarioRef[] }> {
  const scenarios = pick(
    names,
    await describeSources([{ from: 'catalogue', names }], acquireWorker, watchdogMs),
  );
  const tally = await runCampaign(
    {
      scenarios,
      first: 1,
      seeds,
      shard: { index: 1, of: 1 },
      // A second worker needs longer to warm up than to run its share of so few seeds.
      workers: 1,
      verifyEvery: 0,
      failFast: false,
      timeLimitMs: Infinity,
      watchdogMs,
    },
    acquireWorker,
    {
      onScenario: (scenario) => outlet.say(formatScenario(scenario, outlet.style)),
      keep: (repro, subject) => writeRepro(out, repro, subject),
    },
    stop,
  );
  return { tally, refs: scenarios.map(({ ref }) => ref) };
}

/** Prints a campaign that did not end as it should, as `run` would. */
function giveUp(tally: CampaignTally, outlet: Outlet): number {
  outlet.say(['', ...formatViolations(tally, outlet.style), ...formatEnd(tally, outlet.style)]);
  return exitCodes[verdictOf(tally)];
}

/** One run serves both: it is compared with the repro, and recorded for the page. */
async function replayAndReport(
  ref: ScenarioRef,
  path: string,
  page: string,
  outlet: Outlet,
  stop: AbortSignal,
): Promise<number> {
  const repro = openRepro(path);
  const what = { ref, seed: repro.seed, repro, watchdogMs };
  const command = replayCommand({ scenario: ref.name, seed: repro.seed, repro: path, file: null });
  outlet.say(headings.replay(command));
  const replayed = await replayRun({ ...what, page: pageRequest(what, path, command, false) }, acquireWorker);
  if (stop.aborted) {
    outlet.say(['Interrupted.']);
    return exitCodes.interrupted;
  }
  const facts = replayFacts(repro, ref, replayed);
  outlet.say(wrap(formatReplay(facts), columns - 2).map((line) => `  ${line}`));
  if (replayAnswer(facts) !== 'same') return exitCodes.nondeterministic;

  outlet.say(headings.report(`${command} --report ${page}`, outlet.style));
  return writePage(page, replayed, what, exitCodes.held, outlet);
}
