/** `run --until-covered` runs as many seeds as the experiments need. */
import { InputError } from '../engine/input/input-error.ts';
import type { ArgumentsOf } from './commands.ts';

/** @throws InputError BAD_SEEDS */
export function checkUntilCovered({ seed, first }: Pick<ArgumentsOf<'run'>, 'seed' | 'first'>): void {
  if (seed === undefined && first === undefined) return;
  throw new InputError(
    'BAD_SEEDS',
    `--until-covered begins at seed 1; it does not go with ${seed === undefined ? '--first' : '--seed'}.`,
    ['try: npx stormglass run --until-covered'],
  );
}
