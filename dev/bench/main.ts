/**
 * `npm run bench`: measures speed, section by section. No figure is a pass or a failure, but figures are void
 * if a world did too little.
 */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { nearest } from '../../core/text/nearest.ts';
import { formatBadInput } from '../../reports/terminal/bad-input.ts';
import { hanging } from '../../reports/words/figures.ts';
import { style } from '../../reports/words/style.ts';
import { bugs } from '../../scenarios/bugs/all.ts';
import { standardChaosLasting } from '../../scenarios/catalogue/standard-chaos.ts';
import { InputError } from '../../scenarios/engine/input/input-error.ts';
import { wholeNumber } from '../../scenarios/engine/input/whole-number.ts';
import { runSeeds } from './pass.ts';
import { runSections } from './run-sections.ts';
import { usualSettings } from './section.ts';
import { allSections } from './sections.ts';
import { chaosMs, chaosSeeds, goldenPath } from './sections/standard-chaos.ts';

const command = 'npm run bench --';

const usage = `Usage: ${command} [OPTIONS] [FOLDER]

  --only A,B     run only these sections
  --only-chaos   short for --only standard-chaos
  --repeats N, --seeds N, --json
                 as in stormglass consensus-bench
  --clients N, --bytes N, --seconds N
                 the load of the section host
  --bugs A,B     the planted bugs of the section shrink (default: all)
  --keep DIR     keep the histories of the section checker-grid (700 MB)
  --renew        store the hash of standard-chaos, after an intended change
  FOLDER         recorded histories for checker and checker-techniques

${hanging('Sections: ', allSections.map(({ name }) => name).join(', ')).join('\n')}`;

async function main(): Promise<number> {
  const text = { type: 'string' } as const;
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({
    options: {
      only: text,
      repeats: text,
      seeds: text,
      json: flag,
      help: flag,
      'only-chaos': flag,
      renew: flag,
      clients: text,
      bytes: text,
      seconds: text,
      bugs: text,
      keep: text,
    },
    allowPositionals: true,
  });
  if (values.help) {
    console.log(usage);
    return 0;
  }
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
      keepIn: values.keep && resolve(values.keep),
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

function isBadOption(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
}

try {
  process.exitCode = await main();
} catch (error) {
  if (error instanceof InputError) console.error(formatBadInput(error.problem, style(false)).join('\n'));
  else if (isBadOption(error)) console.error(`${error.message}\n\n${usage}`);
  else throw error;
  process.exitCode = 2;
}
