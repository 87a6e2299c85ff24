/** `npm run yield`: measures what each scenario finds for its time, and writes the catalogue's schedule. */
import { readFileSync, writeFileSync } from 'node:fs';
import { bugs as planted } from '../../scenarios/bugs/all.ts';
import { bugNamed } from '../../scenarios/bugs/planted-scenario.ts';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import { chancesOf, costsOf } from './chances.ts';
import { crossValidated, meanSeconds } from './estimate.ts';
import { parseFlags, usage, type Flags } from './flags.ts';
import { formatPaces, formatTable } from './format.ts';
import { measure } from './measure.ts';
import { pacesFor } from './paces.ts';
import { readSamples } from './samples.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
const PACES_FILE = 'scenarios/catalogue/measured-paces.ts';
const TABLE_FILE = 'dev/yield/table.md';

/** @throws Error if a scenario has no passing run yet, because its cost is not known then */
function renew({ cpuSeconds, samplesFile, exceptFile }: Flags): void {
  const ids = exceptFile === undefined ? [] : (readFileSync(exceptFile, 'utf8').match(/\S+/g) ?? []);
  const heldOut = ids.map(bugNamed);
  const bugs = planted.filter((bug) => !heldOut.includes(bug));
  measure(bugs, samplesFile, cpuSeconds);

  const scenarios = catalogue.map(({ scenario }) => scenario);
  const samples = readSamples(samplesFile).filter(
    ({ bug, scenario }) =>
      bugs.some(({ id }) => id === bug) && scenarios.some(({ name }) => name === scenario),
  );
  const costs = costsOf(samples);
  const missing = scenarios.filter(({ name }) => !costs.has(name));
  if (missing.length > 0)
    throw new Error(
      `${missing.length} scenarios have no passing run in ${samplesFile} yet. Measure for longer.`,
    );
  const chances = chancesOf(bugs, scenarios, samples);
  const paces = pacesFor(chances, costs);
  writeFileSync(PACES_FILE, formatPaces(paces));
  writeFileSync(TABLE_FILE, formatTable(samples, chances, costs, paces));

  const inTurns = new Map(scenarios.map(({ name }, i) => [name, { first: i, every: scenarios.length }]));
  console.log(`Wrote ${PACES_FILE} and ${TABLE_FILE}. Now run: npm run format
Estimated CPU seconds to find a bug, in the geometric mean:
  ${meanSeconds(chances, inTurns, costs).toFixed(1)} if the scenarios took turns
  ${meanSeconds(chances, paces, costs).toFixed(1)} with this schedule
  ${crossValidated(bugs, scenarios, samples).toFixed(1)} for bugs that the schedule was not computed from`);
}

try {
  const flags = parseFlags(process.argv.slice(2));
  if (flags.help) console.log(usage);
  else renew(flags);
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)}\nHelp: npm run yield -- --help`);
  process.exitCode = 2;
}
