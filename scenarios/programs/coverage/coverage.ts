/** `run --coverage`, as the command line uses it. */
import { join } from 'node:path';
import type { CampaignOptions } from '../../engine/campaign/campaign-options.ts';
import { acquireWorker } from '../../engine/campaign/worker-thread.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { sayProblem } from '../../engine/output/outlet.ts';
import { wordsOutlet } from '../../engine/output/reporters.ts';
import { Collector } from './collector.ts';
import { formatCoverage } from './format.ts';
import { measure } from './measure.ts';
import { writeReports } from './write-reports.ts';
import { runsPrograms } from '../../../properties/programs/traits.ts';
import type { Coverage } from '../../engine/output/reporters.ts';

/** @throws InputError NO_PROGRAMS if no scenario runs programs */
export function coverageOf({ scenarios, watchdogMs }: CampaignOptions): Coverage {
  const counted = scenarios.filter(({ traits }) => runsPrograms(traits));
  const without = scenarios.filter((one) => !counted.includes(one)).map(({ name }) => name);
  if (counted.length === 0) {
    const which =
      without.length === 1 ? `the scenario "${without[0]}" has none` : 'no selected scenario has any';
    throw new InputError('NO_PROGRAMS', `--coverage measures the programs of services(), and ${which}.`, [
      'try: the same command without --coverage',
    ]);
  }
  const collector = new Collector(acquireWorker, new Set(counted.map(({ name }) => name)), watchdogMs);
  const scenarioFiles = scenarios.map(({ ref }) => ref.file);
  return {
    acquire: () => collector.acquire(),
    collect: (stop) => collector.finish(stop),
    async report(plan) {
      const measured = await measure(collector.counts, scenarioFiles);
      const folder = join(plan.out, 'coverage');
      let isWritten = true;
      try {
        writeReports(measured, folder);
      } catch (error) {
        if (!(error instanceof InputError)) throw error;
        sayProblem({ ...error.problem, message: `coverage was not written: ${error.message}` }, plan.color);
        isWritten = false;
      }
      const seeds = { counted: collector.counts.seeds, ran: collector.seedsRan };
      wordsOutlet(plan).say(['', ...formatCoverage(measured, seeds, without, isWritten ? folder : null)]);
      return isWritten;
    },
  };
}
