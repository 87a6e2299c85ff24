/** Reads trace files (trace-file.ts). */
import { z } from 'zod';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { hostsOf, type RunHosts } from '../../../properties/run/hosts.ts';
import type { TracedEvent } from '../../engine/run/run-contract.ts';

const header = z.object({
  schema: z.literal(1),
  trace: z.literal(true),
  scenario: z.string(),
  seed: z.number(),
  servers: z.number(),
  hostNames: z.array(z.string()).optional(),
  events: z.number(),
});

const event = z.object({
  seq: z.number(),
  at: z.number(),
  host: z.number(),
  kind: z.string(),
  text: z.string(),
  hash: z.string(),
});

export interface RecordedTrace extends RunHosts {
  readonly scenario: string;
  readonly seed: number;
  readonly events: readonly TracedEvent[];
}

/** `null` if the text is not a trace, or is incomplete. */
export function readTrace(text: string): RecordedTrace | null {
  const [first = '', ...rest] = text.trimEnd().split('\n');
  const head = header.safeParse(jsonIn(first)).data;
  if (head === undefined) return null;
  const { scenario, seed, events: count, ...run } = head;
  const events = z.array(event).safeParse(rest.map(jsonIn)).data;
  return events?.length === count ? { scenario, seed, ...hostsOf(run), events } : null;
}
