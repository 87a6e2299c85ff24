/** `run --until-covered` runs as many seeds as the experiments need. */
import { InputError } from '../engine/input/input-error.ts';
import type { ArgumentsOf } from './commands.ts';

/** `--changed` runs until its selection is covered, unless the user has chosen the seeds. */
export function isUntilCovered(args: ArgumentsOf<'run'>): boolean {
  const hasSeeds = [args.seed, args.seeds, args.first].some((one) => one !== undefined);
  return args['until-covered'] || (args.changed !== undefined && !hasSeeds);
}

/** @throws InputError BAD_SEEDS */
export function checkUntilCovered({ seed, first }: Pick<ArgumentsOf<'run'>, 'seed' | 'first'>): void {
  if (seed === undefined && first === undefined) return;
  throw new InputError(
    'BAD_SEEDS',
    `--until-covered begins at seed 1; it does not go with ${seed === undefined ? '--first' : '--seed'}.`,
    ['try: npx stormglass run --until-covered'],
  );
}
