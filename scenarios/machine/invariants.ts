/** Checks the invariants of a user's machine after each command that has not thrown. */
import type { Invariants } from '../../core/machine/user/definition.ts';
import { fromOptionalJson } from '../../core/machine/user/json.ts';
import { storeOf } from '../../core/machine/user/store.ts';
import { shown } from '../../core/text/bad-option.ts';
import { ellipsized } from '../../core/text/cut-apart.ts';
import { callWords } from '../../core/text/machine-words.ts';
import { isError } from '../../core/text/realms.ts';
import { checkedCount } from '../../properties/checked-count.ts';
import { badProperty, type Property } from '../../properties/property.ts';
import { evidenceOf, ReferenceCopy, type AppliedCommand } from './reference-copy.ts';

/** A finding lists so many keys. */
const KEYS_MAX = 12;
const VALUE_MAX = 120;

export function machineInvariant(name: string, holds: Invariants[string]): Property {
  return {
    id: name.replaceAll(/[^\w-]+/g, '-'),
    sentence: `The invariant ${name} holds after each command.`,
    family: 'machine',
    assumes: ['damage<=f'],
    needs: 'virtual-time',
    watch(context) {
      const checked = checkedCount(context, 'commands');
      const copy = ReferenceCopy.of(context);
      return {
        on: {
          commandRan(ran) {
            const command = copy.firstTime(ran);
            if (command === undefined || ran.threw !== undefined) return;
            checked.count += 1;
            const why = whyBroken(name, holds, command);
            if (why === null) return;
            context.fail({
              rule: 'broken',
              topic: ran.name,
              message: `${callWords(ran)} has broken the invariant ${name}${why === '' ? '.' : `: ${why}`}`,
              details: keyLines(command),
              evidence: [evidenceOf(ran, command)],
            });
          },
        },
      };
    },
  };
}

/** Null if it holds, and empty if it has given no reason. */
function whyBroken(
  name: string,
  holds: Invariants[string],
  { ran, before, after }: AppliedCommand,
): string | null {
  const [args, result] = [ran.args, ran.result].map(fromOptionalJson);
  let verdict: unknown;
  try {
    verdict = holds(storeOf(after, null), {
      name: ran.name,
      args,
      result,
      now: ran.timeMs,
      before: storeOf(before, null),
    });
  } catch (error) {
    return isError(error) ? error.message.replaceAll(/\s+/g, ' ').trim() : shown(error);
  }
  if (verdict === true) return null;
  if (verdict === false) return '';
  // With `undefined` allowed, an invariant that forgets its `return` would always hold.
  throw badProperty(
    name,
    `this invariant returned ${shown(verdict)}`,
    'Return true if it holds, also after assertions. Otherwise return false, or throw an error.',
  );
}

/** The keys that the command has written come first. */
function keyLines({ ran, before, after }: AppliedCommand): string[] {
  const written = new Set(ran.writes.map(({ key }) => key));
  const keys = [...written, ...after.entries.map(([key]) => key).filter((key) => !written.has(key))];
  const lines = keys.slice(0, KEYS_MAX).map((key) => {
    const [was, is] = [before, after].map((one) => ellipsized(one.shown(key) ?? 'nothing', VALUE_MAX));
    return `${key}: ${written.has(key) ? `${was} → ${is}` : is}`;
  });
  return keys.length > KEYS_MAX ? [...lines, `… and ${keys.length - KEYS_MAX} more keys`] : lines;
}
