/**
 * The result of a campaign as a document for machines: the schema of what `run --json` prints, of what
 * `run --out` writes (`result.json`, of a shard `result-1of4.json`), and of what `report` reads. It holds all
 * that reports tell, so that shards can be added up, and told, later. The manual shows the keys `told`,
 * `story`, `suspicions` and `notJudged`, so they stay, and `json.ts` translates them.
 */
import { z } from 'zod';
import { completeResult, reshapeResult } from '../migrations/result.ts';
import { binCount } from './counts/histogram.ts';
import { byMeasure } from './counts/measures.ts';
import { resultSchemaVersion } from './schema-versions.ts';
import { explanation, timeline } from './timeline.ts';
import { maxSlowest, noCounts, type CountData } from './tally.ts';
import { exitCodes } from './exit-codes.ts';
import type { Verdict } from './verdict.ts';
import type { HasRoom } from './json-size.ts';
import { readVersioned, type Reading } from './versioned-json.ts';
import { harms } from './harm.ts';
import { detailKinds, sections } from '../layer.ts';

/**
 * Adds the keys that lower layers store. The schema is made when it is first used, after they have
 * registered.
 */
function withKeys<S extends z.ZodObject>(schema: S, parts: Iterable<{ readonly schema?: z.ZodRawShape }>): S {
  return schema.extend(Object.assign({}, ...Array.from(parts, (part) => part.schema))) as S;
}

const whole = z.int();
const count = z.int().nonnegative();
const hash = z.string().regex(/^[0-9a-f]{12}$/, 'must be 12 hex digits');
const seed = z.int().positive();
/** Virtual time in microseconds. */
const us = z.number().nonnegative();

/**
 * One seed that violated one property. `repro` is the path of its file, null past the files that a run keeps.
 */
const violation = z.strictObject({
  seed,
  property: z.string(),
  /** Which rule of the property was broken. */
  rule: z.string().optional(),
  /** Tells kinds of one property apart, if it has several. */
  subject: z.string().optional(),
  /** The same for findings in programs. */
  id: z.string().optional(),
  /** As in `Treatment`. */
  row: z.string().optional(),
  message: z.string(),
  repro: z.string().nullable(),
});

const side = z.looseObject({ answer: z.string(), reason: z.string(), entry: count.optional() });

/** A finding says what broke, with the observations that prove it. Properties of users may say more. */
const findingOfTestbed = z.looseObject({
  property: z.string(),
  rule: z.string().optional(),
  subject: z.string().optional(),
  id: z.string().optional(),
  message: z.string(),
  at: us,
  seq: count,
  nodes: z.array(count),
  evidence: z.array(
    z.looseObject({
      at: us,
      node: count,
      text: z.string(),
      operation: whole.optional(),
      /** Names the observation: its kind, and fields that tell it from others of its host at that instant. */
      observation: z.looseObject({ kind: z.string() }).optional(),
    }),
  ),
  /** Term, log entry, lock, operation …, and values that the property names itself. */
  about: z.looseObject({}).optional(),
  expected: side.optional(),
  observed: side.optional(),
  details: z.array(z.string()).optional(),
  /**
   * The client's operation whose answer is wrong: what a right one would have shown, and what it was
   * answered.
   */
  wrongAnswer: z.looseObject({ operation: whole, expected: z.string(), observed: z.string() }).optional(),
});

const finding = z.lazy(() => withKeys(findingOfTestbed, detailKinds.values()));

const optionValue = z.union([z.number(), z.string(), z.boolean()]);

/** Counts of what had begun when the violation was found. */
const runSize = z.strictObject({
  faults: count,
  operations: count,
  servers: count,
  /** The drawn options that do not have their defaults. */
  options: z
    .array(z.strictObject({ name: z.string(), value: optionValue, usual: optionValue }))
    .readonly()
    .optional(),
});

/** A violation with what led to it. */
const violationRun = z.strictObject({
  seed,
  /** How many of the hosts serve; the others are clients. */
  servers: count,
  /** By host. Without them servers are n0, n1 …, clients c0, c1 … */
  hostNames: z.array(z.string()).optional(),
  finding,
  /** Faults in force around it, and in a shrunk run all its faults. `toUs` is null while one lasts. */
  inForce: z.array(
    z.strictObject({ fault: z.string(), hosts: z.array(count), fromUs: us, toUs: us.nullable() }),
  ),
  lastEvents: z.array(
    z.strictObject({ seq: count, at: us, host: count, kind: z.string(), text: z.string() }),
  ),
  story: timeline.optional(),
  explanation: explanation.optional(),
  isolation: z.string().optional(),
  secondRun: z
    .strictObject({
      reason: z.enum(['near-miss', 'no-request', 'lost-folder', 'no-clock-jump']),
      nearMiss: z.string().optional(),
    })
    .optional(),
  whyNotShrunk: z.string().optional(),
  repro: z.string().nullable(),
});

/** Lines of the user's code, the main one first. `line` is null for a program as a whole. */
const places = z.array(z.strictObject({ file: z.string(), line: count.nullable() }));
const fingerprints = z.array(z.string());

/** For each kind of violation, that of the lowest seed. */
const reported = violationRun.extend({
  identity: z.strictObject({ places, fingerprints, matches: fingerprints }).optional(),
  /**
   * The same violation in the smallest run that shows it, if it was shrunk. `seed` feeds its random streams.
   */
  smallest: violationRun
    .extend({
      shrunkFrom: z.strictObject({
        seed,
        repro: z.string().nullable(),
        before: runSize,
        after: runSize,
        isSmallest: z.boolean(),
        without: z.array(z.string()).optional(),
        messages: z.array(z.string()).optional(),
        otherSeed: z.strictObject({ seed, original: z.string() }).optional(),
      }),
    })
    .optional(),
});

const counts = z.strictObject(
  Object.fromEntries(Object.keys(noCounts).map((name) => [name, count])) as {
    [K in keyof CountData]: typeof count;
  },
);

/** Counts by names that people gave. Not a `z.record`: that passes over a name `__proto__`. */
const named = <T>(value: z.ZodType<T>) =>
  z
    .preprocess(
      (given) => (z.record(z.string(), z.unknown()).safeParse(given).success ? Object.entries(given!) : null),
      z.array(z.tuple([z.string(), value]), 'must be counts by name'),
    )
    .transform((entries): { [name: string]: T } => Object.fromEntries(entries));
const byName = named(count);

/** A kind of warning, as its lowest seed shows it. `seeds`: how many show it. */
const warning = violationRun.pick({ seed: true, servers: true, hostNames: true, finding: true }).extend({
  seeds: count,
  subject: z.string().optional(),
  /** Lines for the scenario. */
  toRule: z.string(),
  toSilence: z.string(),
  places: places.optional(),
  /** The properties that its run violated. */
  past: z.array(z.string()).optional(),
});

/** Lengths of time in fixed bins (`counts/histogram.ts`): those that count any, by number. */
const histogram = z.strictObject({
  count,
  maxUs: us,
  bins: z.record(
    z.string().refine((bin) => /^(0|[1-9]\d{0,2})$/.test(bin) && Number(bin) < binCount, 'must be a bin'),
    z.int().positive(),
  ),
});

/** As `Selection` in `selection.ts`. */
const selection = z.strictObject({
  since: z.string(),
  isAll: z.boolean(),
  isStale: z.literal(true).optional(),
  reasons: z.array(
    z.strictObject({ change: z.string(), why: z.string(), operations: z.array(z.string()).optional() }),
  ),
  unreached: z.array(z.string()),
  pairs: z.strictObject({ selected: count, all: count }).optional(),
  skippedSeeds: count,
});

const scenarioOfTestbed = z.strictObject({
  name: z.string(),
  /** The user's file that holds it, and the line; null for the catalogue's. */
  file: z.string().nullable(),
  line: z.int().positive().nullable(),
  /** The digest of the built files and the user's own. */
  digest: z.string().nullable(),
  firstSeed: seed,
  /** Seeds asked for, of this shard. */
  planned: count,
  /** Seeds done. */
  seeds: count,
  /** Seeds 1 to this one try each kind of experiment and each pair. */
  lastSeed: count.optional(),
  /** What `--changed` has selected. */
  changed: selection.optional(),
  /** Set if other seeds may make up for what these have not tested. */
  part: z.enum(['shard', 'one-seed', 'cut-short']).optional(),
  /** Set if no call has succeeded in the baseline run. */
  isBaselineIdle: z.literal(true).optional(),
  /** The folders from which its findings name their places. */
  folders: z.array(z.string()).optional(),
  /** The paths of the env files that its programs have read. */
  envFiles: z.array(z.string()).optional(),
  /** Seeds that were run twice more in lockstep. */
  verified: count,
  /** Seeds of which the result is not to be trusted. */
  troubled: count,
  /** Coverage is checked from this many seeds on. */
  minSeeds: count,
  properties: z.array(z.string()),
  assumptions: z.array(z.strictObject({ property: z.string(), assumes: z.array(z.string()) })),
  /** Under which heading reports group properties, of those that name one. */
  families: z.array(z.strictObject({ property: z.string(), family: z.string() })).optional(),
  /** Fault classes that coverage does not require. */
  optionalFaults: z.array(z.string()).optional(),
  /** Bound of `progress`; null where that is not watched. */
  progressBoundUs: us.nullable(),
  /** A sentence explains each coverage goal that has one. */
  goalSentences: z.array(z.strictObject({ name: z.string(), sentence: z.string() })),
  violations: z.array(violation),
  /** The test that ran it, of those that no `run` did. */
  test: z.strictObject({ file: z.string(), name: z.string() }).optional(),
  told: z.array(reported),
  /** The kinds that the user has accepted. They are not among `violations`. */
  known: z.array(reported.extend({ seeds: z.array(seed) })).optional(),
  undecided: z.array(z.strictObject({ seed, property: z.string(), message: z.string() })),
  events: count,
  virtualMs: z.number().nonnegative(),
  /** Summed over workers: not wall time. */
  elapsedMs: z.number().nonnegative(),
  hash,
  counts,
  /** The counts of the runs, by section and key. */
  counters: named(byName).optional(),
  /** The properties that checked nothing. It follows from `counters`, so readers do not use it. */
  notJudged: z.array(z.strictObject({ property: z.string(), why: z.string() })).optional(),
  /** The passing run that reports show. */
  sample: z.strictObject({ seed, hash, rank: count }).optional(),
  /** Warnings change no verdict. */
  suspicions: z.array(warning).optional(),
  /** Why no operation succeeded, in the lowest seed that knows. */
  unserved: z.strictObject({ seed, why: z.string() }).optional(),
  /** In virtual time; what is measured says `counts/measures.ts`. */
  measures: z.strictObject(byMeasure(() => histogram)),
  /** By wall time, slowest first. */
  slowest: z
    .array(z.strictObject({ seed, events: count, elapsedMs: z.number().nonnegative() }))
    .max(maxSlowest),
  /** How often each fault class fired, how often it touched anything, and how often each goal was reached. */
  faults: byName,
  touched: byName,
  goalHits: byName,
  /** Properties that were not watched in some seeds, and in how many. */
  switchedOff: z.array(z.strictObject({ property: z.string(), seeds: count })),
});

const scenario = z.lazy(() =>
  withKeys(
    scenarioOfTestbed,
    sections.flatMap(({ stored }) => stored ?? []),
  ),
);

/** A seed whose run could not be checked. `trace`: where it broke. */
const trouble = z.strictObject({
  scenario: z.string(),
  seed,
  message: z.string(),
  trace: z.string().nullable(),
});

/** An entry of the list that `run` prints. It follows from the scenarios, so readers do not use it. */
const listed = z.looseObject({
  number: z.int().positive(),
  status: z.enum(['new', 'known', 'warning']),
  harm: z.enum(harms),
  check: z.string(),
  scenario: z.string(),
  seed,
  message: z.string(),
  places,
  /** Null: no experiment has measured it. */
  cause: z.string().nullable(),
  command: z.string(),
  fingerprints,
});

const unseen = z.strictObject({
  fingerprint: z.string(),
  check: z.string(),
  message: z.string(),
  place: z.string(),
  state: z.enum(['gone', 'still-fails', 'not-seen']),
});

/** It follows from the scenarios, so readers do not use it. */
const summary = z.strictObject({
  runs: count,
  violatingRuns: count,
  virtualUs: z.number().nonnegative(),
  events: count,
  observations: count,
  operations: count,
  operationsChecked: count,
  crashes: count,
  crashesInFsync: count,
  partitions: count,
  messagesLost: count,
});

export const runDocument = z.strictObject({
  schema: z.literal(resultSchemaVersion),
  version: z.string(),
  commit: z.string(),
  node: z.string(),
  workers: count,
  verdict: z.enum(Object.keys(exitCodes) as [Verdict, ...Verdict[]]),
  /** Whether each scenario ran, all pairs were tried, each function succeeded, and no write was dropped. */
  covered: z.boolean().optional(),
  summary: summary.optional(),
  /** The worst first. */
  findings: z.array(listed).optional(),
  /** The known findings that no run has shown. */
  unseen: z.array(unseen).optional(),
  /** False where fewer seeds were done than asked for. */
  complete: z.boolean(),
  /** Set if it has run the built-in scenarios, because the user's project lists none. */
  isFallback: z.literal(true).optional(),
  interrupted: z.boolean(),
  hash,
  /** The first seed and how many a scenario, over all shards. */
  first: seed,
  seeds: count,
  shard: z.strictObject({ index: z.int().positive(), of: z.int().positive() }),
  wallMs: z.number().nonnegative(),
  scenarios: z.array(scenario),
  nondeterminism: z.array(trouble),
  failures: z.array(trouble),
  /** Why a repro could not be written; null where none failed. */
  reproLost: z.string().nullable(),
});

export type RunDocument = z.infer<typeof runDocument>;

/** Such data before it is written: it may share parts with what it was made of. */
export type Unwritten<T> = T extends object ? { readonly [K in keyof T]: Unwritten<T[K]> } : T;

/**
 * Reads the bytes of a result document. Says in words what is wrong with others: empty, binary, cut, of
 * another schema.
 */
export function readResult(bytes: Uint8Array, hasRoom?: HasRoom): Reading<RunDocument> {
  const migration = { reshape: reshapeResult, complete: completeResult<RunDocument> };
  return readVersioned(bytes, 'a result document', resultSchemaVersion, runDocument, migration, hasRoom);
}
