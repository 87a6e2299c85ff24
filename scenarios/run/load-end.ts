/** Decides when the load of a plan that settles is over. */
import { OPEN_CALLS_US } from '../author/settle-plan.ts';
import type { Load } from './load-driver.ts';

/** Time for hosts that were down to boot after all is healed. */
export const BOOT_US = 1_000_000;

/** Calls that hang are not waited for. @param closedAtUs since then, clients start no planned call */
export function isLoadOver(loads: readonly Load[], closedAtUs: number, nowUs: number): boolean {
  if (nowUs < closedAtUs + BOOT_US) return false;
  return nowUs >= closedAtUs + OPEN_CALLS_US || !loads.some((load) => load.isBusy);
}
