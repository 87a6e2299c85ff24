/** The schemas of a timeline and of its explanation, which result documents and repros store. */
import { z } from 'zod';
import { ruleMax } from '../timeline/rules.ts';
import { lockStepsMax, type TimelineRule } from '../timeline/step.ts';

const count = z.int().nonnegative();
/** Virtual time in microseconds. */
const us = z.number().nonnegative();

const texts = z.array(z.string()).readonly();

/** See `reports/timeline/step.ts`. */
const step = z.strictObject({
  number: z.int().positive(),
  seq: count,
  at: us,
  node: count.nullable(),
  text: z.string(),
  rule: z.enum(Object.keys(ruleMax) as [TimelineRule, ...TimelineRule[]]),
  decides: z.literal(true).exactOptional(),
  isMistake: z.literal(true).exactOptional(),
  place: z.string().exactOptional(),
  within: z.string().exactOptional(),
  wrapper: z.string().exactOptional(),
  strand: z.string().exactOptional(),
  isRequired: z.literal(true).exactOptional(),
  isMinor: z.literal(true).exactOptional(),
  differs: z.literal(true).exactOptional(),
  skipped: count.exactOptional(),
  mistake: z
    .strictObject({ places: texts, lines: texts, data: texts, way: texts, caller: z.string().optional() })
    .exactOptional(),
  states: z
    .array(z.strictObject({ node: count, text: z.string() }))
    .readonly()
    .exactOptional(),
  statesFromUs: us.exactOptional(),
  message: z.strictObject({ from: count, label: z.string(), seq: count }).exactOptional(),
  arrow: z
    .strictObject({ from: count, to: count, kind: z.enum(['request', 'response', 'lost']), text: z.string() })
    .exactOptional(),
  dispensable: z
    .strictObject({
      connection: z.string().exactOptional(),
      sentAt: z.string().exactOptional(),
      failedRequest: z.string().exactOptional(),
    })
    .exactOptional(),
});

export const timeline = z.array(step).max(lockStepsMax);

/** Steps that the timeline does not have are numbered 0. */
const stepsBeside = z.array(step.extend({ number: count })).readonly();

const wait = z.strictObject({
  kind: z.enum(['promise', 'timer', 'connection', 'listener', 'call']),
  node: count,
  seq: count,
  at: us,
  text: z.string(),
  dropped: z.strictObject({ seq: count, at: us, text: z.string() }).optional(),
});

/** See `reports/timeline/explanation.ts`. */
export const explanation = z.strictObject({
  outcome: z.enum(['condition', 'no-race', 'none', 'open']),
  condition: z.string(),
  cause: z.string().optional(),
  also: z.array(z.string()),
  beside: z
    .strictObject({
      change: z.string(),
      failing: stepsBeside,
      holding: stepsBeside,
      more: z.strictObject({ failing: count, holding: count }),
    })
    .optional(),
  waits: z.array(wait),
  runs: count,
  isComplete: z.boolean(),
});
