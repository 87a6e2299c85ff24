/**
 * How long one event may take. A repro keeps the limit that its run needed, so that its replay needs no
 * option.
 */
import type { Repro } from '../../reports/result/repro.ts';
import { defaultWatchdogMs } from '../engine/campaign/replies.ts';
import { wallTime } from './arguments.ts';

/**
 * @param configured the value in the configuration file
 * @throws InputError BAD_EVENT_LIMIT
 */
export function eventLimitOf(
  option: string | undefined,
  configured: number | undefined,
  repro?: Repro,
): number {
  const given = wallTime(option, '--event-limit', 'BAD_EVENT_LIMIT');
  return given ?? Math.max(configured ?? defaultWatchdogMs, repro?.eventLimitMs ?? 0);
}

/** The repro with the limit of its run, if its replay may need it. */
export function withEventLimit(repro: Repro, limitMs: number): Repro {
  return limitMs > defaultWatchdogMs ? { ...repro, eventLimitMs: limitMs } : repro;
}
