/** How sentences of properties name hosts and durations. */
import type { WatchContext } from './property.ts';

export function hostNamer(context: WatchContext): (host: number) => string {
  const { hostNames, servers, firstClient = servers.length } = context;
  return (host) => hostNames?.[host] ?? (host < firstClient ? `n${host}` : `c${host - firstClient}`);
}

/** Formats a virtual duration: `1.250 s`. Halves of a millisecond round up, as they do in timelines. */
export function seconds(us: number): string {
  return `${(Math.round(us / 1_000) / 1_000).toFixed(3)} s`;
}
