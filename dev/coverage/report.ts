/** The table of a measurement, and its verdict. */
import type { CountedPlace, Place } from './places.ts';
import { reasonsFile, type Unreached } from './reasons.ts';
import { table } from '../../core/text/table.ts';

/** At most so many places in a hundred may never run. */
const unreachedPercentMax = 3;

export const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(1)} %`;

/** `core/machine/` for all that is below it, and `core/*.ts` for the files at the top. */
const folderOf = ({ file }: Place): string => /^core\/[^/]+\//.exec(file)?.[0] ?? 'core/*.ts';

export function formatTable(places: readonly CountedPlace[]): string {
  const row = (name: string, own: readonly CountedPlace[]): string[] => {
    const never = own.filter(({ runs }) => runs === 0).length;
    return [name, String(own.length), String(never), percent(never, own.length)];
  };
  const ofFolder = (folder: string): CountedPlace[] => places.filter((place) => folderOf(place) === folder);
  const rows = [
    ['folder', 'places', 'never ran', 'share'],
    ...[...new Set(places.map(folderOf))].sort().map((folder) => row(folder, ofFolder(folder))),
    row('all', places),
  ];
  return table(rows, { right: [1, 2, 3] }).join('\n');
}

export function formatUnreached({ file, line, name, reason }: Unreached): string {
  return `${file}:${line}  ${name}\n    ${reason ?? 'NO REASON'}`;
}

/** Why the measurement fails. It passes if the list is empty. */
export function complaints(places: number, unreached: readonly Unreached[]): readonly string[] {
  const found: string[] = [];
  if (100 * unreached.length > unreachedPercentMax * places) {
    const share = percent(unreached.length, places);
    found.push(`${share} of the places never ran, and at most ${unreachedPercentMax} % may.`);
  }
  const unexplained = unreached.filter(({ reason }) => reason === null).length;
  if (unexplained > 0) {
    found.push(
      `Places that never ran and have no reason: ${unexplained}. Let a scenario reach each, delete it, ` +
        `or give its reason in ${reasonsFile}.`,
    );
  }
  return found;
}
