/** The parts of commands that lower layers provide. Each is loaded when a command needs it. */
import type { ListedFinding } from '../../reports/result/findings.ts';
import type { Repro } from '../../reports/result/repro.ts';
import type { CampaignTally } from '../../reports/result/tally.ts';
import type { CampaignOptions } from '../engine/campaign/campaign-options.ts';
import type { AcquireWorker } from '../engine/campaign/worker-thread.ts';
import { InputError } from '../engine/input/input-error.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import type { Coverage } from '../engine/output/reporters.ts';
import type { LoadedConfig } from '../engine/project/config.ts';
import type { ScenarioRef } from '../engine/project/scenario-ref.ts';
import type { ShrunkRun } from '../engine/replay/shrunk-repro.ts';
import type { PrintPoint } from '../engine/replay/trace-lines.ts';
import { layers } from '../layer.ts';
import type { ArgumentsOf } from './commands.ts';
import type { EmitTarget } from './emit-target.ts';
import type { markLiterals } from './group/literal-words.ts';
import type { Example } from './init/init-templates.ts';
import type { ExplainTask } from '../engine/campaign/shrink-kinds.ts';

/** Those that return a number return the exit code. */
export interface CommandParts {
  record(
    args: ArgumentsOf<'record'>,
    command: ReturnType<typeof markLiterals>['command'],
    environment: NodeJS.ProcessEnv,
  ): Promise<number>;
  'init app'(folder: string, args: ArgumentsOf<'init'>, outlet: Outlet): Promise<number>;
  /** For a Raft that the user already has. */
  'init raft'(folder: string, args: ArgumentsOf<'init'>, outlet: Outlet): Promise<number>;
  /** The example of `init` with this name. */
  example(name: string): Example;
  /** What `init` without a name adds about the project. */
  'advice after init'(isNamed: boolean): readonly string[];
  'run --changed'(ref: string, out: string): Select;
  'run --coverage'(options: CampaignOptions): Coverage;
  'replay --print'(text: string): PrintPoint;
  /** Looks for the cause. Returns the run itself if nothing is known. */
  explain<Run extends ShrunkRun>(
    run: Run,
    task: ExplainTask,
    acquire: AcquireWorker,
    end: AbortSignal,
  ): Promise<Run>;
  /** Tries the fixes of the worst finding of `run`. */
  'try fixes'(
    campaign: CampaignTally,
    options: CampaignOptions,
    outlet: Outlet,
    end: AbortSignal,
  ): Promise<void>;
  'show --try-fixes'(
    campaign: CampaignTally,
    listed: ListedFinding,
    out: string,
    config: LoadedConfig['config'],
    outlet: Outlet,
  ): Promise<number>;
  'show --emit'(
    listed: ListedFinding,
    emit: readonly string[],
    where: { readonly out: string; readonly config: LoadedConfig },
    outlet: Outlet,
  ): Promise<number>;
  /** For a repro that a script steers, and that cannot be shrunk. */
  'shrink --emit'(
    target: EmitTarget,
    repro: Repro,
    ref: ScenarioRef,
    watchdogMs: number,
    outlet: Outlet,
  ): Promise<number>;
}

/** Restricts a campaign to what the changes can affect. */
export type Select = (
  options: CampaignOptions,
  outlet: Outlet,
  stop: AbortSignal,
) => Promise<CampaignOptions>;

export async function partIfAny<Name extends keyof CommandParts>(
  name: Name,
): Promise<CommandParts[Name] | undefined> {
  return layers.findLast(({ commands }) => name in commands)?.commands[name]?.();
}

/** @throws InputError UNSUPPORTED in a build that lacks the layer */
export async function partOf<Name extends keyof CommandParts>(name: Name): Promise<CommandParts[Name]> {
  const part = await partIfAny(name);
  if (part !== undefined) return part;
  throw new InputError('UNSUPPORTED', `this build of Stormglass has only the testbed, and so no ${name}.`, [
    'try: npm install --save-dev stormglass',
  ]);
}
