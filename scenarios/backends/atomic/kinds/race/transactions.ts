/** Works out which database transaction each statement of a request belongs to. */
import type { Step } from '../../../../../properties/backends/atomic/steps.ts';

/** The step that has begun its transaction. Null: it is in none. @param own the steps of its request */
export function transactionOf(step: Step, own: readonly Step[]): Step | null {
  const earlier = own.slice(0, own.indexOf(step)).filter(({ connection }) => connection === step.connection);
  const open = earlier.slice(earlier.findLastIndex(({ inTransaction }) => inTransaction !== true) + 1);
  return open[0] ?? (step.inTransaction === true ? step : null);
}

/** Whether it is in no transaction, while its request has one open on another connection. */
export function isOutside(step: Step, own: readonly Step[]): boolean {
  const earlier = own.slice(0, own.indexOf(step)).filter(({ server }) => server === step.server);
  const latest = new Map(earlier.map((before) => [before.connection, before]));
  return (
    transactionOf(step, own) === null && [...latest.values()].some((last) => last.inTransaction === true)
  );
}
