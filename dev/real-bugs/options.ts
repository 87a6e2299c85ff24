/** The arguments of `npm run real-bugs`. */
import { parseArgs } from 'node:util';
import { nearest } from '../../core/text/nearest.ts';
import { InputError } from '../../scenarios/engine/input/input-error.ts';
import { wholeNumber } from '../../scenarios/engine/input/whole-number.ts';
import { type RealBug, realBugs } from './list.ts';
import { type UnaidedBug, unaidedBugs } from './unaided/list.ts';

/** The list's expectations are for this many seeds. */
export const usualSeeds = 100;

const command = 'npm run real-bugs --';
const names = unaidedBugs.map(({ name }) => name);

export const help = `${command} [NAME...] [--seeds N] [--production] [--only-bad]

Runs public bugs of npm packages: the bad version until a seed finds the bug,
and the mended version with all seeds. That seed is shrunk and explained, and
its timeline is searched for a line near the fix. The first run installs the
packages in real-bugs-out/, without their install scripts.

Some bugs have only production() and healthy(). Their search also ends when its
CPU time is used up, and their seed is not shrunk.

  NAME          the bugs to run (all)
  --seeds N     the most seeds in which to search (${usualSeeds})
  --production  run the others, too, with production() and healthy() in place of
                their own faults and checks
  --only-bad    do not run the mended versions
  --help        print this

Exit code 0: all results are as the list expects; 1: some are not; 2: bad input,
or the installation failed; 130: interrupted.

Names:
${names.map((name) => `  ${name}`).join('\n')}`;

export interface Options {
  /** These bugs run with their own faults and checks. */
  readonly bugs: readonly RealBug[];
  /** These bugs run with `production()` and `healthy()`. */
  readonly unaided: readonly UnaidedBug[];
  readonly seeds: number;
  readonly isOnlyBad: boolean;
  readonly wantsHelp: boolean;
}

/** @throws InputError */
export function optionsOf(args: readonly string[]): Options {
  const { values, positionals, tokens } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: 'string' },
      production: { type: 'boolean' },
      'only-bad': { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
    strict: false,
    tokens: true,
  });
  for (const token of tokens)
    if (token.kind === 'option' && !['seeds', 'production', 'only-bad', 'help'].includes(token.name))
      throw new InputError('UNKNOWN_OPTION', `there is no option ${token.rawName}.`, [
        `try: ${command} --help`,
      ]);
  const { seeds = String(usualSeeds) } = values;
  const chosen = positionals.length === 0 ? unaidedBugs : [...new Set(positionals)].map(bugNamed);
  const own = values.production === undefined ? chosen.filter(({ hasOwnChecks }) => hasOwnChecks) : [];
  return {
    bugs: own.map((one) => realBugs.find(({ name }) => name === one.name)!),
    unaided: chosen.filter((one) => !own.includes(one)),
    seeds: wholeNumber(
      seeds === true ? '' : String(seeds),
      '--seeds',
      'BAD_SEEDS',
      10_000,
      `${command} --seeds 10`,
    ),
    isOnlyBad: values['only-bad'] !== undefined,
    wantsHelp: values.help !== undefined,
  };
}

function bugNamed(given: string): UnaidedBug {
  const bug = unaidedBugs.find(({ name }) => name === given);
  if (bug !== undefined) return bug;
  const near = nearest(given, names);
  throw new InputError('UNKNOWN_BUG', `there is no real bug "${given}".`, [
    ...(near.length > 0 ? [`nearest: ${near.join(', ')}`] : []),
    `all names: ${command} --help`,
  ]);
}
