/** Checks the core's promise to a machine whose code changes, or whose commands are not deterministic. */
import { isDeepStrictEqual } from 'node:util';
import { errorOf } from '../../core/client/answers.ts';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import { execute, outcomeOf } from '../../core/machine/user/execute.ts';
import type { FunctionOutcome } from '../../core/observe.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { outcomeWords } from '../../core/text/outcome-words.ts';
import { checkedCount } from '../../properties/checked-count.ts';
import { side } from '../../properties/finding.ts';
import type { Property } from '../../properties/property.ts';
import type { KeySnapshot } from './key-snapshot.ts';
import { callOf, isPlannedCall, type PlannedCall, type Response } from './planned-calls.ts';
import { evidenceOf, ReferenceCopy } from './reference-copy.ts';
import { isSameOutcome } from './watched-execute.ts';

/** @param codeOf a deterministic machine that makes the choices which have led to this outcome */
export function outcomesKept(codeOf: (outcome?: FunctionOutcome) => StateMachine): Property {
  return {
    id: 'outcomes-kept',
    sentence:
      'Each command has seen the keys as the entries before it left them, and what it has written and answered never changes.',
    family: 'machine',
    assumes: ['damage<=f'],
    needs: 'virtual-time',
    watch(context) {
      const checked = checkedCount(context, 'calls');
      const copy = ReferenceCopy.of(context);
      /** The keys after each entry that has changed any, in the order of the log. */
      const states: { readonly index: number; readonly keys: KeySnapshot }[] = [
        { index: 0, keys: copy.keys },
      ];
      const asked = new Map<number, { readonly call: PlannedCall; readonly acknowledged: number }>();
      let acknowledged = 0;
      /** What the log says of a call that was answered at this index. */
      const loggedAt = (call: PlannedCall, place: number): FunctionOutcome | undefined => {
        if (call.f === 'command') return copy.commands.get(place)?.ran;
        const state = states.findLast(({ index }) => index <= place);
        return state && outcomeOf(execute(codeOf(), callOf(call), state.keys));
      };
      return {
        on: {
          keyChanged({ index }) {
            if (copy.keys !== states.at(-1)?.keys) states.push({ index, keys: copy.keys });
          },
          commandRan(ran, envelope) {
            const first = copy.commands.get(ran.index);
            if (first === undefined) return;
            const isFirst = first.ran === ran;
            const call = { name: ran.name, args: ran.args, stamp: ran };
            const expected = isFirst ? outcomeOf(execute(codeOf(ran), call, first.before)) : first.ran;
            if (isSameOutcome(expected, ran)) return;
            const other = isFirst ? 'On the keys before that entry, it would have' : 'Earlier, that entry';
            context.fail({
              rule: isFirst ? 'stale-reads' : 'rewritten',
              message: `As entry ${ran.index}, ${callWords(ran)} ${outcomeWords(ran)}. ${other} ${outcomeWords(expected)}.`,
              expected: side(
                outcomeWords(expected),
                isFirst ? 'The keys before the entry give that.' : 'It first did that.',
              ),
              observed: side(outcomeWords(ran), 'The replica has applied that.'),
              // The mistake is the core's, so the timeline must show its steps, and not only the commands.
              evidence: [
                { ...evidenceOf(ran, envelope), observation: { kind: 'applied', index: ran.index } },
              ],
            });
          },
          invoked({ id, op }) {
            if (isPlannedCall(op)) asked.set(id, { call: op, acknowledged });
          },
          completed({ id, outcome, value, place }, { at, node }) {
            const one = asked.get(id);
            asked.delete(id);
            if (one === undefined || outcome !== 'ok' || errorOf(value) !== null) return;
            checked.count += 1;
            const { result, threw } = value as Response;
            const logged = place < one.acknowledged ? undefined : loggedAt(one.call, place);
            acknowledged = Math.max(acknowledged, place);
            if (isDeepStrictEqual([JSON.stringify(result), threw], [logged?.result, logged?.threw])) return;
            const text = `got the response ${threw ?? JSON.stringify(result)} to ${callWords(callOf(one.call))}`;
            context.fail({
              rule: 'lost',
              message: `A client ${text} at entry ${place}, but the log, of which ${one.acknowledged} entries were acknowledged before, does not say so.`,
              evidence: [{ at, node, text, observation: { kind: 'completed', id } }],
            });
          },
        },
      };
    },
  };
}
