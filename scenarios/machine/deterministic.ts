/** Checks that the functions of a user's machine depend only on their arguments and the store. */
import { errorOf } from '../../core/client/answers.ts';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import { execute, outcomeOf } from '../../core/machine/user/execute.ts';
import type { Call } from '../../core/machine/user/execute.ts';
import type { FunctionOutcome, ObservationOf } from '../../core/observe.ts';
import { cutApart } from '../../core/text/cut-apart.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { atPlace } from '../../core/text/outcome-words.ts';
import { checkedCount } from '../../properties/checked-count.ts';
import type { Violation } from '../../properties/finding.ts';
import type { Property } from '../../properties/property.ts';
import { silently } from '../engine/run/console-lines.ts';
import type { KeySnapshot } from './key-snapshot.ts';
import { callOf, isPlannedCall } from './planned-calls.ts';
import { evidenceOf, ReferenceCopy } from './reference-copy.ts';
import { isSameOutcome } from './watched-execute.ts';

const OUTSIDE_STATE =
  'So it depends on something outside the store, such as a variable of its module. A restart loses that, and the next leader lacks it: keep it in the store.';

/** A call that has been made, to be made again. */
interface Earlier {
  readonly call: Call;
  readonly keys: KeySnapshot;
  readonly outcome: FunctionOutcome;
}

export function machineDeterministic(machine: StateMachine): Property {
  return {
    id: 'machine-deterministic',
    sentence: 'A command or a query does the same whenever it gets the same argument, log entry and keys.',
    family: 'machine',
    assumes: ['damage<=f'],
    needs: 'virtual-time',
    watch(context) {
      const checked = checkedCount(context, 'calls');
      const copy = ReferenceCopy.of(context);
      /** The last call of each function. If a command changes what that call does, the two share a state. */
      const earlier = new Map<string, Earlier>();
      /** The queries that have not ended, by the ids of their operations. */
      const asked = new Map<number, Call>();
      const outcomeNow = (call: Call, keys: KeySnapshot): FunctionOutcome =>
        outcomeOf(silently(() => execute(machine, call, keys)));
      return {
        on: {
          functionVaried: (o, { at, node }) => {
            const text = `ran ${callWords(o)} twice, with two outcomes`;
            context.fail({
              ...variedViolation(o),
              topic: o.name,
              evidence: [{ at, node, text, observation: { kind: o.kind } }],
            });
          },
          functionLeftWork: (o, { at, node }) => {
            const { place } = o;
            context.fail({
              rule: 'not-synchronous',
              topic: o.name,
              message: `${callWords(o)} ${o.work}${atPlace(place)}. A function of a machine must do all its work before it returns. Wait in the caller, and pass the result as an argument.`,
              ...(place !== undefined && { place }),
              evidence: [
                { at, node, text: `ran ${callWords(o)}, which ${o.work}`, observation: { kind: o.kind } },
              ],
            });
          },
          invoked: ({ id, op }) => {
            if (isPlannedCall(op) && op.f === 'query') asked.set(id, callOf(op));
          },
          // A replica must run it first, because only that notices a cache being filled.
          completed: ({ id, outcome, value }) => {
            const call = asked.get(id);
            asked.delete(id);
            if (call === undefined || outcome !== 'ok' || errorOf(value) !== null) return;
            checked.count += 1;
            earlier.set(call.name, { call, keys: copy.keys, outcome: outcomeNow(call, copy.keys) });
          },
          commandRan: (ran, envelope) => {
            const first = copy.firstTime(ran);
            if (first === undefined) return;
            checked.count += 1;
            for (const { call, keys, outcome } of earlier.values()) {
              const now = outcomeNow(call, keys);
              if (isSameOutcome(outcome, now)) continue;
              return context.fail({
                rule: 'outside-state',
                topic: ran.name,
                message: `Since ${callWords(ran)} has run, ${callWords(call)} does something else on the same keys. ${OUTSIDE_STATE}`,
                details: differences([outcome, now], ['before', 'since']),
                evidence: [evidenceOf(ran, envelope)],
              });
            }
            const call = { name: ran.name, args: ran.args, stamp: ran };
            earlier.set(ran.name, { call, keys: first.before, outcome: ran });
          },
        },
      };
    },
  };
}

function variedViolation(o: ObservationOf<'functionVaried'>): Violation {
  const { source, place, outcomes } = o;
  if (source === undefined) {
    const message = `${callWords(o)} ran twice on the same keys, and did something else the second time. ${OUTSIDE_STATE}`;
    return { rule: 'outside-state', message, details: differences(outcomes, ['first', 'then']) };
  }
  return {
    rule: 'outside-input',
    message: `${callWords(o)} depends on ${source}${atPlace(place)}, so a seed cannot repeat it. A command gets the time and random numbers as its third argument: { now, random }. Pass anything else in its argument.`,
    details: differences(outcomes, ['with one value', 'with another']),
    ...(place !== undefined && { place }),
  };
}

const valueMax = 40;

/** One line for each key, and for the response, in which two outcomes differ. */
function differences(
  outcomes: readonly [FunctionOutcome, FunctionOutcome],
  names: readonly [string, string],
): string[] {
  const keys = new Set(outcomes.flatMap(({ writes }) => writes.map(({ key }) => key)));
  const rows: readonly (readonly [string, (outcome: FunctionOutcome) => string])[] = [
    ...[...keys].map(
      (key) => [`the key ${JSON.stringify(key)}`, (one: FunctionOutcome) => writeOf(one, key)] as const,
    ),
    ['the response', ({ result = 'nothing', threw }) => threw ?? result],
    ['the keys that it read', ({ reads = [] }) => reads.join(', ') || 'none'],
  ];
  const lines = rows.flatMap(([subject, textOf]) => {
    const texts = outcomes.map(textOf);
    const [one, other] = cutApart(texts, valueMax);
    return texts[0] === texts[1] ? [] : [`${subject}: ${names[0]} ${one}, ${names[1]} ${other}`];
  });
  return lines.length > 0 ? lines : ['the same keys were written in another order'];
}

function writeOf({ writes }: FunctionOutcome, key: string): string {
  const write = writes.find((one) => one.key === key);
  return write === undefined ? 'not written' : (write.value ?? 'deleted');
}
