/** `stormglass barriers`: lists the barriers of a group, or removes one. */
import type { BarrierEntry } from '../../../core/host/index.ts';
import { plainJson } from '../../../reports/words/visible-text.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { complain, groupExitCodes, withClient } from './connect.ts';
import { wordOf } from './name-words.ts';
import { table } from '../../../core/text/table.ts';

const { done, refused } = groupExitCodes;

export function barriers(args: ArgumentsOf<'barriers'>, outlet: Outlet): Promise<number> {
  const { remove: name } = args;
  return withClient(args, async (client) => {
    if (name === undefined) {
      const all = await client.barriers();
      if (args.json) outlet.document({ schema: 1, barriers: all });
      else outlet.say(all.length === 0 ? ['the group has no barriers'] : table([head, ...all.map(rowOf)]));
      return done;
    }
    const { existed } = await client.removeBarrier(name);
    if (args.json) outlet.document({ schema: 1, barrier: name, existed });
    else if (existed) outlet.say(['removed']);
    else complain(`there is no barrier ${plainJson(name)}`);
    return existed ? done : refused;
  });
}

const head = ['barrier', 'parent', 'generation', 'state', 'participants', 'not arrived'];

function rowOf({ name, parent, generation, broken, participants, missing }: BarrierEntry): string[] {
  return [
    wordOf(name),
    parent === null ? '-' : wordOf(parent),
    String(generation),
    broken ? 'broken' : 'open',
    String(participants.length),
    missing === null ? '(no longer known)' : missing.map(wordOf).join(' ') || '-',
  ];
}
