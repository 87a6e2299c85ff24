/** The command line of `npm run mutants`. */
import { parseArgs } from 'node:util';
import { parsePlace, type Place } from './mutant.ts';

export const usage = `Usage: npm run mutants -- [flags]

Draws mechanical mutants of the core, and repeats the runs of the catalogue that reach each until it is
caught. No source file is changed.

  --seed N            the seed that draws the mutants (default 1)
  --count N           how many mutants to draw (default 60)
  --seeds N           how many seeds of each scenario may catch them (default 6)
  --cpu-seconds N     the CPU time after which a mutant has survived (default 60)
  --only PATH[:LINE]  draw only from this folder or file, or from this line; may be repeated
  --list              print the drawn mutants, and run nothing
  --help              print this text

Exit code 0: all mutants were caught. 1: some survived. 2: bad input, or the trial itself failed.`;

export interface Flags {
  readonly seed: number;
  readonly count: number;
  readonly seeds: number;
  readonly cpuSeconds: number;
  readonly only: readonly Place[];
  readonly list: boolean;
  readonly help: boolean;
}

function wholeNumber(flag: string, text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text);
  throw new Error(`--${flag} needs a whole number from 1 on, but got "${text}".`);
}

/** @throws Error for a flag that is unknown or has a bad value */
export function parseFlags(args: readonly string[]): Flags {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seed: { type: 'string', default: '1' },
      count: { type: 'string', default: '60' },
      seeds: { type: 'string', default: '6' },
      'cpu-seconds': { type: 'string', default: '60' },
      only: { type: 'string', multiple: true, default: [] },
      list: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  return {
    seed: wholeNumber('seed', values.seed),
    count: wholeNumber('count', values.count),
    seeds: wholeNumber('seeds', values.seeds),
    cpuSeconds: wholeNumber('cpu-seconds', values['cpu-seconds']),
    only: values.only.map(parsePlace),
    list: values.list,
    help: values.help,
  };
}
