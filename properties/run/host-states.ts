/** Tracks which hosts are up. */
import type { Envelope, Observation } from '../../core/observe.ts';
import { behindEnd, type RunRecord } from './run-record.ts';

/** `stopped`: its replica stopped for good, until the host is started again. */
export type HostState = 'up' | 'crashed' | 'paused' | 'stopped';

export class HostStates {
  /** The kinds of observations that change a state. */
  static readonly kinds = ['started', 'crashed', 'threw', 'paused', 'resumed', 'stopped'] as const;
  readonly #states: HostState[] = [];

  of(host: number): HostState {
    return this.#states[host] ?? 'up';
  }

  observe({ kind }: Observation, { node }: Pick<Envelope, 'node'>): void {
    const before = this.of(node);
    if (kind === 'started') this.#states[node] = 'up';
    else if (kind === 'crashed' || kind === 'threw') this.#states[node] = 'crashed';
    else if (kind === 'stopped') this.#states[node] = 'stopped';
    // Pausing and resuming a host does not restart a stopped replica.
    else if (kind === 'paused' && before === 'up') this.#states[node] = 'paused';
    else if (kind === 'resumed' && before === 'paused') this.#states[node] = 'up';
  }
}

/** A period in which a host was not up. */
export interface HostSpan {
  readonly host: number;
  readonly what: Exclude<HostState, 'up'>;
  readonly fromUs: number;
  /** This time lies after the end of the run if the state lasted until then. */
  readonly toUs: number;
}

/** The periods in which hosts were not up, in order of their beginning. */
export function hostSpans(record: RunRecord): HostSpan[] {
  const { steps, observations } = record;
  const states = new HostStates();
  const spans: { host: number; what: HostSpan['what']; fromUs: number; toUs: number }[] = [];
  const open: (typeof spans)[number][] = [];
  for (const { step, observation } of observations) {
    const host = steps.host[step]!;
    const before = states.of(host);
    states.observe(observation, { node: host });
    const what = states.of(host);
    if (what === before) continue;
    const fromUs = steps.at[step]!;
    if (before !== 'up') open[host]!.toUs = fromUs;
    if (what !== 'up') spans.push((open[host] = { host, what, fromUs, toUs: behindEnd(record) }));
  }
  return spans;
}
