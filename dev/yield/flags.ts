/** The command line of `npm run yield`. */
import { parseArgs } from 'node:util';

export const usage = `Usage: npm run yield -- [flags]

Runs planted bugs in the scenarios of the catalogue. From the outcomes, it computes how early and how often
each scenario runs, and rewrites scenarios/catalogue/measured-paces.ts and dev/yield/table.md.

  --cpu-seconds N  for how long to add samples; 0 only computes (default 1200)
  --samples FILE   where the samples are kept (default bench-out/yield.jsonl)
  --except FILE    leave out the bugs whose ids are in this file, to test the schedule on them later
  --help           print this text`;

export interface Flags {
  readonly cpuSeconds: number;
  readonly samplesFile: string;
  readonly exceptFile: string | undefined;
  readonly help: boolean;
}

/** @throws Error for a flag that is unknown or has a bad value */
export function parseFlags(args: readonly string[]): Flags {
  const { values } = parseArgs({
    args: [...args],
    options: {
      'cpu-seconds': { type: 'string', default: '1200' },
      samples: { type: 'string', default: 'bench-out/yield.jsonl' },
      except: { type: 'string' },
      help: { type: 'boolean', short: 'h', default: false },
    },
  });
  const seconds = values['cpu-seconds'];
  if (!/^\d+$/.test(seconds)) throw new Error(`--cpu-seconds needs a whole number, but got "${seconds}".`);
  return {
    cpuSeconds: Number(seconds),
    samplesFile: values.samples,
    exceptFile: values.except,
    help: values.help,
  };
}
