/** Programs read result documents by their JSON paths. So today's document has each path of each release. */
import { readFileSync } from 'node:fs';
import type { ReleasedProject } from './project.test-support.ts';

/** The keys of these objects are data, such as the names of functions and faults. */
const KEYED_BY_DATA = /\.(counters\.[^.]+|faults|touched|reach|args)$/;
/** These are the words and events of one run. Another run has others. */
const OF_ONE_RUN = /\.(story|lastEvents|evidence|inForce|explanation|measures\.[^.]+)\b/;

function pathsIn(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null || KEYED_BY_DATA.test(path) || OF_ONE_RUN.test(path)) return [path];
  const inner = Object.entries(value).flatMap(([key, part]) =>
    pathsIn(part, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
  );
  return [path, ...inner];
}

/**
 * Runs a campaign, and returns the paths of the released documents that today's document lacks.
 * @param files the names of those documents, with spaces between them
 */
export async function missingPaths(project: ReleasedProject, files: string, flags: string): Promise<string[]> {
  const released = files.split(' ').flatMap((file) => pathsIn(JSON.parse(readFileSync(project.pathOf(file), 'utf8'))));
  const { out } = await project(`run ${flags} --workers 1 --json`);
  const paths = new Set(pathsIn(JSON.parse(out)));
  return [...new Set(released)].filter((path) => !paths.has(path));
}
