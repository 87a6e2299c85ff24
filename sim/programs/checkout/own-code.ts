/**
 * Distinguishes this package's own code from the programs that it runs. Its simulated servers are programs,
 * too, but belong to no project.
 */
import { fileURLToPath } from 'node:url';
import { slashed } from '../../platform/real-paths.ts';

/** The folder `sim/`. In the built package, the files of all folders are bundled together. */
const ownUrl = new URL(import.meta.url.endsWith('.ts') ? '../../' : '../../../', import.meta.url).href;
const own = slashed(fileURLToPath(ownUrl));

/** @param file a real path or a URL */
export function isOwnCode(file: string): boolean {
  return file.startsWith(ownUrl) || slashed(file).startsWith(own);
}

const simulator = slashed(fileURLToPath(new URL('../../', import.meta.url)));

/**
 * Whether a program is a part of the simulator, as its servers are. `stormglass serve` is not: faults hit it
 * like a user's program.
 */
export function isBuiltInProgram(entry: string): boolean {
  return slashed(entry).startsWith(simulator);
}
