/**
 * Finds the jobs that a queue runs at certain times. No timer of the program stands for them: their schedule
 * is data of the queue. So the survey moves the clocks, and looks at what the workers do then.
 */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import {
  areasIn,
  certainAreas,
  namesOfSteps,
  withAll,
} from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { cronAmong, nextRunMs } from '../../../../sim/programs/wire/cron.ts';
import type { Slots } from '../plan/trial.ts';
import type { ScheduledJob } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { HOUR_MS, JOB_START_US, PERIODS_MS, skipToRun } from '../world/ticks.ts';

export interface Schedules {
  readonly jobs: readonly ScheduledJob[];
  /** The bookkeeping of their queues. */
  readonly queues: readonly string[];
}

export interface QueueFacts {
  /** The steps by which idle workers look for jobs. */
  readonly polls: readonly Step[];
  /** The areas that requests write, without their queues, and those that they read. */
  readonly written: readonly string[];
  readonly read: readonly string[];
}

/** The polls of the packages must be free to run, and all other timers must be held. */
export function* findScheduledJobs(
  harness: TrialHarness,
  { polls, written, read }: QueueFacts,
): Script<Schedules> {
  const polled = polls.flatMap(certainAreas);
  const prefixOf = (area: string): string => area.replace(/:.*/s, '');
  const isQueue = (area: string): boolean =>
    !written.includes(area) && polled.some((listed) => prefixOf(listed) === prefixOf(area));
  const stored = harness.steps.answered.flatMap(({ values }) => slotsOfCron(values, harness.wallMs) ?? []);
  const named = firstOfEach(stored, (slots) => JSON.stringify(slots.cron));
  const usual = PERIODS_MS.map((everyMs) => ({ atMs: 0, everyMs }));
  let queues: readonly string[] = [];
  function* jobsAt(slots: Slots): Script<readonly ScheduledJob[]> {
    const from = harness.steps.answered.length;
    yield* skipToRun(harness, slots, 0);
    yield* harness.sleep(JOB_START_US);
    const steps = harness.steps.answered.slice(from).filter(({ to }) => to !== 'service');
    queues = withAll(queues, steps.flatMap(certainAreas).filter(isQueue));
    return runsIn(steps, isQueue).flatMap((run) => {
      const [first] = run;
      const area =
        common(written, areasIn(run, 'reads'))[0] ?? common(areasIn(run, 'writes'), [...written, ...read])[0];
      const send = first && harness.sends.of(first).sent?.name;
      if (first === undefined || area === undefined || send === undefined) return [];
      const areas = { reads: areasIn(run, 'reads'), writes: areasIn(run, 'writes') };
      return [{ slots, send, area, host: first.sender, names: namesOfSteps(run), ...areas }];
    });
  }
  // The jobs whose times are not known yet. One that never comes again was only delayed.
  const left = new Set<string>();
  for (const slots of [...usual.slice(-1), ...named])
    for (const { send } of yield* jobsAt(slots)) left.add(send);
  const jobs: ScheduledJob[] = [];
  for (const slots of [...named, ...usual].sort((a, b) => a.everyMs - b.everyMs)) {
    if (left.size === 0) break;
    // A job with a longer period may be due once by chance.
    const once = yield* jobsAt(slots);
    const twice = once.some(({ send }) => left.has(send)) ? yield* jobsAt(slots) : [];
    for (const job of once)
      if (twice.some(({ send }) => send === job.send) && left.delete(job.send)) jobs.push(job);
  }
  for (const send of left)
    harness.leftOut.add({
      subject: `the job that begins with ${send}`,
      reason: 'it came at no regular time',
    });
  return { jobs, queues: jobs.length === 0 ? [] : queues };
}

/** The steps of each job: those of one host between two changes of its queue. */
function runsIn(steps: readonly Step[], isQueue: (area: string) => boolean): readonly (readonly Step[])[] {
  return [...Map.groupBy(steps, ({ sender }) => sender).values()].flatMap((own) => {
    const runs: Step[][] = [];
    for (const step of own)
      if (step.commits.some(isQueue)) runs.push([]);
      else if (!step.blocks && step.facts.isControl !== true && !certainAreas(step).some(isQueue))
        runs.at(-1)?.push(step);
    return runs;
  });
}

/**
 * Some queues run a job only within a minute of its time. They store that time as a cron expression.
 * @param values of one statement
 */
export function slotsOfCron(values: readonly string[], nowMs: number): Slots | null {
  const cron = cronAmong(values);
  if (cron === null) return null;
  const atMs = nextRunMs(cron, nowMs);
  return { atMs, everyMs: Math.max(HOUR_MS, nextRunMs(cron, atMs + 1) - atMs), cron };
}
