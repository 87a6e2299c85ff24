/** Decides which background work a request causes, and how long a race test must wait for it to finish. */
import { pairs } from 'd3-array';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import type { Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import type { Background } from '../../../../properties/backends/atomic/roles.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';

/** Long enough for work that follows a response at once, such as a mail. */
export const QUIET_US = 250_000;
/** A slower poll is no queue, but a sweep. */
const PERIOD_US_MAX = 12_000_000;
/** A worker that is woken needs less. */
const AT_ONCE_US = 50_000;

const withSpare = (us: number): number => Math.ceil(us * 1.25) + QUIET_US;

/**
 * How long it may take until a poll sees a write; 0: nothing polls what requests write.
 * @param idle the steps of a time without requests
 */
export function pollPeriodUs(idle: readonly Step[], written: readonly string[]): number {
  const polls = idle.filter(({ reads, blocks }) => !blocks && common(reads, written).length > 0);
  const periods = [...Map.groupBy(polls, ({ name }) => name).values()]
    .filter(({ length }) => length > 2)
    .map((steps) => longestGapUs(steps))
    .filter((us) => us <= PERIOD_US_MAX);
  return periods.length === 0 ? 0 : withSpare(Math.max(...periods));
}

/** The background steps that have followed the request each time. @param outcomes of one request */
export function jobsOf(outcomes: readonly Outcome[], { routine }: Background): readonly Step[] {
  const isInAll = ({ name }: Step): boolean =>
    outcomes.every(({ steps }) => steps.some((step) => step.owner !== 0 && step.name === name));
  const jobs =
    outcomes[0]?.steps.filter((step) => step.owner !== 0 && !routine.includes(step.name) && isInAll(step)) ??
    [];
  return jobs.some(({ commits }) => commits.length > 0) ? jobs : [];
}

/** The system has settled after such a request when it has done nothing for this long. */
export function quietUsOf(outcomes: readonly Outcome[], jobs: readonly Step[], periodUs: number): number {
  const names = new Set(jobs.map(({ name }) => name));
  const gaps = outcomes.map(({ steps }) =>
    longestGapUs(steps.filter(({ owner, name }) => owner === 0 || names.has(name))),
  );
  const gapUs = Math.max(0, ...gaps);
  if (gapUs <= AT_ONCE_US) return QUIET_US;
  return Math.max(withSpare(gapUs), jobs.length > 0 ? periodUs : 0);
}

/**
 * The same for a quick trial, which waits only for the request's own steps. Otherwise most of its cost may be
 * the polls of the programs. @param hasMail mails are no steps, and may still be on their way
 */
export function quickUsOf(outcomes: readonly Outcome[], hasMail: boolean): number {
  const quietUs = quietUsOf(outcomes, [], 0);
  return quietUs > QUIET_US || hasMail ? quietUs : Math.ceil(AT_ONCE_US * 1.25);
}

/** The longest time in which none of the steps was under way. */
function longestGapUs(steps: readonly Step[]): number {
  const beginOf = ({ blocks, takenUs, answeredUs }: Step): number => (blocks ? answeredUs : takenUs);
  return Math.max(0, ...pairs(steps, (before, step) => beginOf(step) - before.answeredUs));
}
