/** For `run --changed`: holds the name of the current operation, for `marker.ts`. No run depends on it. */

/** The work until a run names another one. */
export const START = 'start';
/** The time in which no operation runs. */
export const REST = 'rest';

let work = START;

export function beginWork(name: string): void {
  work = name;
}

export function currentWork(): string {
  return work;
}
