/** All planted bugs, as a list. */
import type { PlantedBug } from './bug.ts';
import * as planted from './index.ts';

export const bugs: readonly PlantedBug[] = Object.values(planted);
