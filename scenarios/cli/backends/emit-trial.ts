/** `--emit` for a finding of `atomicCalls()`: writes a script for real servers, or a test. */
import { basename, dirname, resolve } from 'node:path';
import { formatActivity } from '../../../reports/terminal/status-lines.ts';
import { shellWord } from '../../../reports/words/commands.ts';
import { columns, wrap } from '../../../reports/words/figures.ts';
import { askToHandOver } from '../../backends/atomic/ask-to-hand-over.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { writeWhole } from '../../engine/input/whole-file.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ScenarioRef } from '../../engine/project/scenario-ref.ts';
import { trialTestText } from '../../backends/atomic/trial-test-text.ts';
import type { Status } from '../../engine/run/phases.ts';
import type { HandOver } from '../../programs/types.ts';
import type { EmitTarget } from '../emit-target.ts';

export interface EmittedTrial extends Omit<HandOver, 'format'> {
  readonly ref: ScenarioRef;
  readonly watchdogMs: number;
}

/** Returns the exit code: 0 if all files are written. @throws InputError */
export async function emitTrial(
  targets: readonly EmitTarget[],
  { ref, watchdogMs, ...trial }: EmittedTrial,
  outlet: Outlet,
): Promise<number> {
  const say = (text: string): void => outlet.say(wrap(text, columns));
  const onStatus = (status: Status): void => {
    if (status.type === 'activity') outlet.redraw(`  ▸ ${formatActivity(status)}`);
  };
  let code = 0;
  for (const { format, path } of targets) {
    const made = await askToHandOver(
      ref,
      { ...trial, format },
      { watchdogMs, onStatus },
      acquireWorker,
    ).finally(() => outlet.redraw(''));
    if ('why' in made) {
      say(`No ${format === 'script' ? 'script' : 'test'} was written: ${made.why}.`);
      code = 2;
    } else if ('script' in made) {
      writeWhole(dirname(path), basename(path), made.script);
      say(`Written: ${path}, a script that shows this race on real servers. It needs only Node.`);
      outlet.say([`See what it sends: node ${shellWord(path)}`]);
    } else {
      const text = trialTestText(ref, made.plan, trial.finding.message, resolve(dirname(path)));
      writeWhole(dirname(path), basename(path), text);
      say(
        `Written: ${path}, a test of this finding. It ${made.fails ? 'fails until the cause is fixed' : 'does not fail now'}.`,
      );
    }
    const places = 'why' in made ? [] : (made.lookAt ?? []);
    if (places.length > 0)
      say(`Look at these values before you commit it. They may be secrets: ${places.join('; ')}.`);
  }
  return code;
}
