/** `stormglass` without a command: a campaign over the project's scenarios, or over the catalogue. */
import { exitCodes } from '../../reports/result/exit-codes.ts';
import type { CampaignOptions } from '../engine/campaign/campaign-options.ts';
import { Outlet } from '../engine/output/outlet.ts';
import { run } from './run.ts';
import { tour } from './tour.ts';

/** For each scenario. */
const seeds = 10;

const usual = {
  seeds: String(seeds),
  json: false,
  shrink: true,
  'what-if': false,
  'fail-fast': false,
  verbose: false,
  coverage: false,
  'until-covered': false,
};

/** Returns the exit code. */
export async function runMainJob(color: boolean | undefined, debug: boolean): Promise<number> {
  let isCatalogue = false;
  const code = await run({ ...usual, color, debug }, ({ scenarios }: CampaignOptions) => {
    isCatalogue = scenarios.every(({ ref }) => ref.from === 'catalogue');
    return introduction(isCatalogue);
  });
  // After any other verdict, the last lines say how to look into it.
  if (isCatalogue && code === exitCodes.held) new Outlet(color, false).say(['', ...tour]);
  return code;
}

function introduction(isCatalogue: boolean): string[] {
  const what = isCatalogue
    ? [
        'No scenarios are configured. To test your backend: npx stormglass init app',
        '',
        'Runs a real Raft cluster with clients in a simulated world. Each scenario below',
        'tries other faults,',
      ]
    : ['Runs the scenarios of this project in a simulated world. Each scenario below', 'is tried'];
  return [
    ...what.slice(0, -1),
    `${what.at(-1)} with ${seeds} seeds. Every run is checked: ✓ nothing was violated,`,
    '✗ violated (replay the seed to see why), ? undecided.',
    '',
  ];
}
