/** How a container is stopped: with which signal, and how long before SIGKILL. */
import { signals } from '../../../sim/programs/index.ts';
import { GRACE_MAX_MS, stopSignals } from '../../programs/services/service.ts';
import type { Container } from '../../programs/project/compose.ts';
import type { Image } from '../../programs/project/dockerfile.ts';

export interface Stopping {
  /** Fields of its service. */
  readonly options: { readonly stopSignal?: string; readonly graceMs?: number };
  readonly notes: readonly string[];
}

const unitsMs: { readonly [unit: string]: number } = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1, us: 0.001 };

/** @param firstWord of the container's command */
export function stoppingOf(container: Container | undefined, image: Image, firstWord = ''): Stopping {
  const { stopSignal: signal = image.stopSignal, stopGracePeriod: period, init = false } = container ?? {};
  const stopSignal = signal === undefined ? undefined : signalNamed(signal);
  const graceMs = period === undefined ? undefined : graceMsOf(period);
  const whose = container === undefined ? 'the Dockerfile' : `the service "${container.name}"`;
  const isPid1 = container !== undefined && !init && /(^|\/)node$/.test(firstWord);
  return {
    options: { ...(stopSignal && stopSignal !== 'SIGTERM' && { stopSignal }), ...(graceMs && { graceMs }) },
    notes: [
      stopSignal === null &&
        `The stop signal of ${whose} is left out, so deployments send SIGTERM. stopSignal takes ${stopSignals.join(', ')}.`,
      graceMs === null &&
        `The stop_grace_period of ${whose} is left out. Give its service a graceMs, from 1 ms to an hour.`,
      isPid1 &&
        `Node is process 1 of ${whose}, which has no init: true. So it ignores a signal without a listener. To test that, give its service pid1: true.`,
    ].filter((note) => note !== false),
  };
}

/** Docker takes `SIGINT`, `INT` and `2`. Null: no service can have it. */
function signalNamed(text: string): string | null {
  const name = text.toUpperCase().replace(/^(SIG)?/, 'SIG');
  return stopSignals.find((one) => one === name || String(signals[one]) === text) ?? null;
}

/** @param text such as `1m30s`. Null: no service can have it */
function graceMsOf(text: string): number | null {
  const parts = [...text.matchAll(/(\d{1,12}(?:\.\d+)?)(h|ms|m|s|us)/gy)];
  const ms = Math.round(parts.reduce((sum, [, count, unit]) => sum + Number(count) * unitsMs[unit!]!, 0));
  return parts.map(([part]) => part).join('') === text && ms >= 1 && ms <= GRACE_MAX_MS ? ms : null;
}
