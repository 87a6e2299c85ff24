/** The checks of `healthy()` share these parts. */
import { CHECKED_SECTION } from '../../data/checked.ts';
import type { Property, WatchContext } from '../../property.ts';
import { patternOf } from '../../programs/patterns.ts';
import { serviceNameAt } from '../../programs/services/service-at.ts';

export interface Exceptions {
  /** `*` stands for any text. */
  readonly except?: readonly string[] | undefined;
}

export const healthCheck = {
  family: 'health',
  assumes: [],
  needs: 'virtual-time',
  acrossGroups: true,
  hears: ['requests'],
  goesOn: true,
} as const satisfies Partial<Property>;

/** @returns whether one of the names is excepted */
export function exceptedBy({ except = [] }: Exceptions): (...names: readonly string[]) => boolean {
  const patterns = except.map(patternOf);
  return (...names) => patterns.some((pattern) => names.some((name) => pattern.test(name)));
}

/** The last details of a finding. @param option of `healthy()` */
export function howToAllow(option: string, name: string): readonly string[] {
  const quoted = name.replaceAll(/['\\]/g, '\\$&');
  return [
    `to allow it: healthy({ ${option}: { except: ['${quoted}'] } })`,
    `to turn the check off: healthy({ ${option}: false })`,
  ];
}

export function serviceOf({ programs }: WatchContext, host: number): string {
  return serviceNameAt(programs?.services ?? [], host);
}

/**
 * Counts what a check has checked, so that reports never say "held" of one that had nothing to check.
 * @param things in the plural. @returns add 0 at the end of a run that no violation has cut short
 */
export function checkedBy(context: WatchContext, id: string, things: string): (by: 0 | 1) => void {
  return (by) => context.count(CHECKED_SECTION, `${id} ${things}`, by);
}

/** `120 s` */
export function wholeSeconds(us: number): string {
  return `${Math.round(us / 1_000_000)} s`;
}
