/** `stormglass limits`: shows the limits of a group, or sets some. */
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { groupExitCodes, wholeNumber, withClient } from './connect.ts';

const flagOf = {
  keys: 'keys',
  valueBytes: 'value-bytes',
  sessions: 'sessions',
  locksHeld: 'locks-held',
  lockQueue: 'lock-queue',
  barriers: 'barriers',
} as const;
const names = Object.keys(flagOf) as (keyof typeof flagOf)[];

export function limits(args: ArgumentsOf<'limits'>, outlet: Outlet): Promise<number> {
  const wished = names.flatMap((name) => {
    const given = args[flagOf[name]];
    return given === undefined ? [] : [[name, wholeNumber(given, `--${flagOf[name]}`)] as const];
  });
  return withClient(args, async (client) => {
    if (wished.length > 0) await client.setLimits(Object.fromEntries(wished));
    const now = await client.limits();
    if (args.json) outlet.document({ schema: 1, limits: now });
    else outlet.say(names.map((name) => `${flagOf[name].padEnd(12)} ${now[name]}`));
    return groupExitCodes.done;
  });
}
