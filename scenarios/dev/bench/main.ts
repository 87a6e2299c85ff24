/**
 * `npm run bench`: measures speed, section by section. No figure is a pass or a failure, but figures are void
 * if a world did too little.
 *
 * - `--only checker,host`, `--repeats`, `--seeds` and `--json` as in `stormglass consensus-bench`.
 * - `--only-chaos` is short for `--only standard-chaos`.
 * - `--clients 64 --bytes 100 --seconds 0.6` is the load of the section `host`.
 * - `--bugs vote-not-persisted,no-fence` are the planted bugs for the section `shrink`, instead of all.
 * - An argument without an option is a folder of recorded histories for the section `checker`
 *   (checker/recorded.ts).
 * - `--renew` commits the hash of standard-chaos. Use it only after a change that is meant to change runs.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { nearest } from '../../../core/text/nearest.ts';
import { formatBadInput } from '../../../reports/terminal/terminal.ts';
import { style } from '../../../reports/words/style.ts';
import { bugs } from '../../raft/bugs/all.ts';
import { standardChaosLasting } from '../../raft/catalogue/standard-chaos.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { wholeNumber } from '../../engine/input/whole-number.ts';
import { runSeeds } from './pass.ts';
import { runSections } from './run-sections.ts';
import { usualSettings } from './section.ts';
import { allSections } from './sections.ts';
import { chaosMs, chaosSeeds, goldenPath } from './sections/standard-chaos.ts';

const command = 'npm run bench --';

async function main(): Promise<number> {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({
    options: {
      only: text,
      repeats: text,
      seeds: text,
      json: flag,
      'only-chaos': flag,
      renew: flag,
      clients: text,
      bytes: text,
      seconds: text,
      bugs: text,
    },
    allowPositionals: true,
  });
  if (values.renew) {
    const { hash } = runSeeds(standardChaosLasting(chaosMs), chaosSeeds);
    writeFileSync(goldenPath, `${hash}\n`);
    console.log(`Written: ${goldenPath}, ${hash}`);
    return 0;
  }
  const { load } = usualSettings;
  const numberOf = (option: 'clients' | 'bytes', max: number): number =>
    values[option] === undefined
      ? load[option]
      : wholeNumber(
          values[option],
          `--${option}`,
          'BAD_LOAD',
          max,
          `${command} --only host --${option} ${load[option]}`,
        );
  const seconds = Number(values.seconds ?? load.seconds);
  if (!(seconds > 0 && seconds <= 600))
    throw new InputError('BAD_LOAD', `--seconds takes a number up to 600; got "${values.seconds}".`, [
      `try: ${command} --only host --seconds 2`,
    ]);
  return runSections(
    allSections,
    { ...values, only: values['only-chaos'] ? 'standard-chaos' : values.only },
    command,
    {
      ...usualSettings,
      load: { clients: numberOf('clients', 10_000), bytes: numberOf('bytes', 60_000), seconds },
      histories: positionals[0],
      bugIds: bugIdsOf(values.bugs),
    },
  );
}

/** @throws InputError UNKNOWN_BUG */
function bugIdsOf(given: string | undefined): readonly string[] | undefined {
  const ids = given?.split(',').map((id) => id.trim());
  const known = bugs.map(({ id }) => id);
  const unknown = ids?.find((id) => !known.includes(id));
  if (unknown === undefined) return ids;
  throw new InputError('UNKNOWN_BUG', `there is no planted bug "${unknown}".`, [
    `nearest: ${nearest(unknown, known).join(', ')}`,
  ]);
}

try {
  process.exitCode = await main();
} catch (error) {
  if (!(error instanceof InputError)) throw error;
  console.error(formatBadInput(error.problem, style(false)).join('\n'));
  process.exitCode = 2;
}
