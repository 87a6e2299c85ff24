/**
 * Finds the values that change all the time, such as a count of ticks or the time of the last heartbeat. They
 * are the numbers that nearly every input of some routine changes. A routine is what servers do without a
 * client: a timer, the messages that it sends, and their responses.
 */
import { groups, range, rollup } from 'd3-array';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { senderOf } from '../messages.ts';
import { scalarsIn, type Difference, type StateChange } from './differences.ts';

const shareMin = 0.9;
const timesMin = 5;
/** Each timeout of an election raises a term, too. But other hosts adopt a term, and no count of ticks. */
const timesMinIfAdopted = 40;

/** One number that a step has changed. */
interface Move extends Difference {
  readonly change: StateChange;
}

/** @param until the last step that counts */
export function withoutRestless(
  record: RunRecord,
  changes: readonly StateChange[],
  until: number,
): StateChange[] {
  const inputs = countByRoutine(record, range(record.stateSpan?.from ?? 0, until + 1));
  const moves = changes
    .filter(({ isRestart }) => !isRestart)
    .flatMap((change) => change.differences.map((one) => ({ ...one, change })))
    .filter(({ after }) => typeof after === 'number');
  const fallsOfRestless = new Map(
    groups(moves, ({ path }) => columnOf(path))
      .filter(([, same]) => isRestless(record, same, inputs))
      .map(([path, same]) => [path, same.filter(({ movement }) => movement === 'fell').length]),
  );
  const matters = ({ path, movement }: Difference, { isRestart }: StateChange): boolean => {
    const falls = fallsOfRestless.get(columnOf(path));
    // A number that always rises, such as a clock, is news if it falls for once.
    return falls === undefined || (falls === 1 && movement === 'fell' && !isRestart);
  };
  return changes
    .map((one) => ({ ...one, differences: one.differences.filter((each) => matters(each, one)) }))
    .filter(({ isRestart, differences }) => isRestart || differences.length > 0);
}

/** Equal for all rows of a table by host or by number, such as `peers.n1.heardAt` and `peers.n2.heardAt`. */
function columnOf([field, ...keys]: Difference['path']): string {
  return `${field} ${keys.join().replaceAll(/\d+/g, '')}`;
}

/** @param moves all those of one column */
function isRestless(
  record: RunRecord,
  moves: readonly Move[],
  inputs: ReadonlyMap<string | null, number>,
): boolean {
  const heard = moves.filter(({ change }) => change.message !== undefined);
  const least = 4 * heard.filter(isAdopted).length > heard.length ? timesMinIfAdopted : timesMin;
  const times = countByRoutine(record, [...new Set(moves.map(({ change }) => change.step))]);
  return [...times].some(
    ([routine, count]) => routine !== null && count >= Math.max(least, shareMin * inputs.get(routine)!),
  );
}

function countByRoutine(record: RunRecord, steps: readonly number[]): ReadonlyMap<string | null, number> {
  return rollup(
    steps,
    ({ length }) => length,
    (step) => routineOf(record, step),
  );
}

/** Any message may contain 0 or 1 by chance. */
function isAdopted({ after, change }: Move): boolean {
  return after !== 0 && after !== 1 && scalarsIn(JSON.parse(change.message!)).includes(after);
}

/** Equal for the steps of a host that have the same input of a routine; null for other steps. */
function routineOf(record: RunRecord, step: number): string | null {
  const { steps, messages, texts, servers } = record;
  let origin = step;
  for (let hops = 0; hops < 2 && steps.message[origin]! >= 0; hops += 1)
    origin = messages.step[steps.message[origin]!]!;
  if (steps.kind[origin] !== 'timer' || steps.host[origin]! >= servers) return null;
  const input = origin === step ? texts.get(step) : messages.label[steps.message[step]!];
  return `${steps.host[step]} ${senderOf(record, step)} ${input}`;
}
