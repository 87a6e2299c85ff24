/**
 * The process that does one job. The catalogue runs in a second thread, so that this one can keep the time
 * and notice an endless loop. Both limits are CPU time, so a busy machine changes no verdict.
 */
import { Worker } from 'node:worker_threads';
import { cpuSeconds, type HuntMessage, type Job } from './job.ts';

/** A run gives a sign of life every virtual second, and also while its history is checked. */
const silentSecondsMax = 10;

function tell(message: HuntMessage): void {
  process.send?.({ message, cpuSeconds: cpuSeconds() });
}

function start({ code, cpuSecondsMax, task }: Job): void {
  const thread = new Worker(code, {
    eval: true,
    workerData: task,
    // Stryker's instrumented code reads this variable when it loads.
    env: task.kind === 'hunt' ? { __STRYKER_ACTIVE_MUTANT__: task.switchedOn } : {},
    resourceLimits: { maxOldGenerationSizeMb: 2_048, maxYoungGenerationSizeMb: 192 },
  });
  let heardAt = cpuSeconds();
  thread.on('message', (message: HuntMessage) => {
    heardAt = cpuSeconds();
    if (heardAt >= cpuSecondsMax) tell({ kind: 'survived' });
    else if (message.kind !== 'alive') tell(message);
  });
  thread.on('error', (error) => tell({ kind: 'crashed', reason: String(error) }));
  setInterval(() => {
    if (cpuSeconds() - heardAt >= silentSecondsMax) tell({ kind: 'endless' });
  }, 250);
}

process.once('message', start);
process.once('disconnect', () => process.exit());
