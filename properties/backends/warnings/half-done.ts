/** A call wrote a part of what its function always writes, and nothing finished or undid that. */
import { side } from '../../finding.ts';
import { firstOfEach } from '../../map-entries.ts';
import { seconds } from '../../words.ts';
import type { LoggedCall, CallLog, Write } from './call-log.ts';
import { evidenceOf, wentWell } from './call-log.ts';
import { howItWasLost } from './lost-work.ts';
import type { WarningMatch } from '../health/warning-rules.ts';

/** A step is usual if at most one in this many baseline calls lacks it. */
const CALLS_PER_LACK = 5;

/** Writes that are committed together. */
export interface Part {
  /** The second write of a step within a call is `STEP #2`. */
  readonly steps: readonly string[];
  readonly label: string;
  readonly targets: readonly string[];
  /** The hosts that take it. */
  readonly servers: readonly number[];
  /** The positions of the parts that always come after it. */
  readonly before: readonly number[];
  /** The part may come after the end of the call, as the work of a queue does. */
  readonly isLate: boolean;
  /** Parts with the same number belong to one request of the client. */
  readonly request?: number;
}

export interface PartHabits {
  readonly functions: readonly {
    readonly name: string;
    readonly calls: number;
    readonly parts: readonly Part[];
  }[];
  /** Steps by which background work changes the same targets. */
  readonly background: readonly string[];
}

/** Fewer calls do not show what a function always does. */
const CALLS_LEAST = 5;
const LABELS_MAX = 2;
/** Without a fault, the work that a call leaves behind is done within this time. */
const LATE_US = 30_000_000;

export function learnParts(log: CallLog, baseline: readonly LoggedCall[]): PartHabits {
  const functions = [...Map.groupBy(baseline, ({ name }) => name)].flatMap(([name, all]) => {
    // A call that is refused writes nothing, and so no half.
    const calls = all.filter((call) => changesOf(call).size > 0);
    const parts = partsOf(log, calls);
    return parts.length < 2 ? [] : [{ name, calls: calls.length, parts }];
  });
  const targets = new Set(functions.flatMap(({ parts }) => parts.flatMap((part) => part.targets)));
  const usual = log.writes.filter(
    (one) => one.calls.length === 0 && one.hasChanged && targets.has(one.target),
  );
  return { functions, background: [...new Set(usual.map(({ step }) => step))] };
}

/** The steps that all calls make. A few may lack one, if its missing writes were credited to other causes. */
function stepsOfAll(log: CallLog, calls: readonly LoggedCall[]): readonly string[] {
  const steps = Map.groupBy(
    calls.flatMap((call) => [...changesOf(call)]),
    ([step]) => step,
  );
  return [...steps].flatMap(([step, own]) => {
    const lacking = calls.length - own.length;
    if (lacking > calls.length / CALLS_PER_LACK) return [];
    const plain = own[0]![1].step;
    const all = log.writes.filter(
      (one) => one.step === plain && one.hasChanged && one.calls.every((call) => calls.includes(call)),
    );
    return lacking === 0 || all.length >= calls.length * nthOf(step) ? [step] : [];
  });
}

function nthOf(step: string): number {
  return Number(/ #(\d+)$/.exec(step)?.[1] ?? 1);
}

function partsOf(log: CallLog, all: readonly LoggedCall[]): readonly Part[] {
  const always = stepsOfAll(log, all);
  const calls = all.filter((call) => always.every((step) => changesOf(call).has(step)));
  if (calls.length < CALLS_LEAST) return [];
  const samples = calls.map(changesOf);
  const commitsOf = (step: string): readonly Write['commit'][] => samples.map((one) => one.get(step)!.commit);
  const groups = [
    ...Map.groupBy(always, (step) =>
      commitsOf(step)
        .map(({ taken }) => taken.request)
        .join(),
    ).values(),
  ];
  const times = groups.map(([step]) => commitsOf(step!).map(({ at }) => at));
  const requests = groups.map(([step]) => requestOf(calls[0]!, samples[0]!.get(step!)!));
  return groups.map((steps, i) => {
    const writes = steps.map((step) => samples[0]!.get(step)!);
    const labels = [...new Set(writes.map(({ label }) => label))];
    const isAgain =
      nthOf(steps[0]!) > 1 ||
      groups
        .slice(0, i)
        .flat()
        .some((step) => samples[0]!.get(step)!.label === labels[0]);
    return {
      steps,
      label: `${isAgain ? 'another ' : ''}${labels[0]}${labels.length > 1 ? ` (and ${labels.length - 1} more at once)` : ''}`,
      targets: [...new Set(writes.map(({ target }) => target))],
      servers: log.serviceOf(writes[0]!.commit.server).hosts,
      before: groups.flatMap((_, j) => (times[j]!.every((at, k) => at > times[i]![k]!) ? [j] : [])),
      isLate: calls.some(({ end }, k) => times[i]![k]! > end!.at),
      request: requests[i]!,
    };
  });
}

/**
 * The position of the client's request that led to a write. A client that gives up never sends its later
 * requests, so each one is checked by itself. A client that makes the writes itself is the program, and
 * its whole call counts as one request.
 */
function requestOf({ requests, writes }: LoggedCall, write: Write): number {
  const sent = requests.filter(({ parent, facts }) => parent === null && facts.kind === 'http');
  const sentFor = ({ request }: Write): number => {
    let first = request;
    while (first.parent !== null) first = first.parent;
    return first === request ? -1 : sent.indexOf(first);
  };
  // A worker goes on with what a request has written before.
  const earlier = writes.slice(0, writes.indexOf(write) + 1).map(sentFor);
  return earlier.findLast((position) => position >= 0) ?? -1;
}

function changesOf({ writes }: LoggedCall): ReadonlyMap<string, Write> {
  return numbered(writes.filter(({ hasChanged }) => hasChanged));
}

/** A request that went out twice counts once. */
function numbered(all: readonly Write[]): ReadonlyMap<string, Write> {
  const writes = firstOfEach(all, (write) => (write.kind === 'post' ? write.text : write));
  const counts = new Map<string, number>();
  return new Map(
    writes.map((write) => {
      const nth = (counts.get(write.step) ?? 0) + 1;
      counts.set(write.step, nth);
      return [nth === 1 ? write.step : `${write.step} #${nth}`, write];
    }),
  );
}

interface Half {
  readonly call: LoggedCall;
  /** One write of each part that it has. */
  readonly written: readonly (readonly [Part, Write])[];
  readonly missing: readonly Part[];
}

/** Checks the log as it stands. Later writes may finish what it finds. */
export function findHalfDone(log: CallLog, habits: PartHabits, nowUs: number): readonly WarningMatch[] {
  return halvesIn(log, habits, nowUs).map((describe) => describe());
}

/** The same, without the cost of describing it. */
export function isAnyHalfDone(log: CallLog, habits: PartHabits, nowUs: number): boolean {
  return halvesIn(log, habits, nowUs).length > 0;
}

function halvesIn(log: CallLog, habits: PartHabits, nowUs: number): readonly (() => WarningMatch)[] {
  return habits.functions.flatMap(({ name, parts, calls: baselineCalls }) => {
    const halves = log.calls.flatMap((call) => (call.name === name ? (halfOf(call, parts) ?? []) : []));
    if (halves.length === 0) return [];
    const strays = straysIn(log, habits);
    const { chosen = [], forced = [] } = Object.fromEntries(
      Map.groupBy(halves, (one) => (isChoice(log, one) ? 'chosen' : 'forced')),
    );
    const isYoung = (half: Half): boolean => isLate(half) && nowUs - half.call.began.at < LATE_US;
    // Such a call shows that the baseline run was too short to see every branch.
    const optional = new Set(
      chosen.flatMap((one) => (takesFinish(one, strays) || isYoung(one) ? [] : one.missing)),
    );
    const half = forced.find(
      (one) =>
        !one.missing.some((part) => optional.has(part)) &&
        !isUndone(one, parts, strays, habits) &&
        !takesFinish(one, strays),
    );
    return half === undefined ? [] : [() => foundOf(log, half, parts, baselineCalls)];
  });
}

/** A write that changed nothing was still tried: the data had decided against it. */
function halfOf(call: LoggedCall, parts: readonly Part[]): Half | null {
  const tried = numbered(call.writes);
  const changed = changesOf(call);
  const has = parts.map(({ steps }) => steps.some((step) => tried.has(step)));
  // A skipped part does not count if a later one was written: the call may have left it out on purpose.
  const lacking = parts.filter(({ before }, i) => !has[i] && !before.some((later) => has[later]));
  const made = parts.flatMap((part) => {
    const write = part.steps.map((step) => changed.get(step)).find((one) => one?.isSure);
    return write === undefined ? [] : [[part, write] as const];
  });
  const missing = lacking.filter(({ request }) => made.some(([part]) => part.request === request));
  const written = made.filter(([part]) => missing.some(({ request }) => part.request === request));
  const isRefused = call.writes.some(({ kind, hasChanged }) => kind === 'post' && !hasChanged);
  return missing.length === 0 || isRefused ? null : { call, written, missing };
}

/** Whether nothing but the program itself can have left the parts out. */
function isChoice(log: CallLog, half: Half): boolean {
  const { call, written, missing } = half;
  if (!wentWell(call)) return false;
  if (isLate(half)) return !log.wasTroubled(null, call.began.at, Infinity);
  const hosts = [
    ...missing.flatMap(({ servers }) => servers),
    ...written.map(([, { request }]) => request.taken.from),
  ];
  return !log.wasTroubled(hosts, call.began.at, call.end!.at);
}

function isLate({ missing }: Half): boolean {
  return missing.every((part) => part.isLate);
}

/** Writes that may belong to any call: of background work, or out of place in the call that caused them. */
function straysIn(log: CallLog, { functions }: PartHabits): Set<Write> {
  const inPlace = new Set<Write>();
  for (const call of log.calls) {
    const parts = functions.find(({ name }) => name === call.name)?.parts;
    // A call that a fault sends again may do all its work again.
    const ofCopies =
      call.copies > 1 ? [...Map.groupBy(call.writes, ({ request }) => request.copy).values()] : [];
    for (const writes of [call.writes, ...ofCopies])
      for (const one of inPlaceOf(writes, parts ?? [])) inPlace.add(one);
  }
  return new Set(log.writes.filter((one) => one.hasChanged && !one.isNamed && !inPlace.has(one)));
}

/** The writes of parts that lack none of the parts before them. */
function inPlaceOf(writes: readonly Write[], parts: readonly Part[]): readonly Write[] {
  const own = numbered(writes);
  const has = parts.map(({ steps }) => steps.some((step) => own.has(step)));
  return parts
    .filter((_, i) => !parts.some(({ before }, j) => !has[j] && before.includes(i)))
    .flatMap(({ steps }) => steps.flatMap((step) => own.get(step) ?? []));
}

/** Each stray write finishes one call at most. */
function takesFinish({ call, missing }: Half, strays: Set<Write>): boolean {
  const steps = new Set(missing.flatMap((part) => part.steps.map((step) => step.replace(/ #\d+$/, ''))));
  const finish = [...strays].find(
    ({ step, commit, calls }) => steps.has(step) && commit.at >= call.began.at && !calls.includes(call),
  );
  if (finish !== undefined) strays.delete(finish);
  return finish !== undefined;
}

/** Anything unusual after the half may be a refund, a mark for later, or a sweep. */
function isUndone(
  { call, written }: Half,
  parts: readonly Part[],
  strays: Set<Write>,
  habits: PartHabits,
): boolean {
  const lastUs = Math.max(...written.map(([, { commit }]) => commit.at));
  const isAfter = ({ commit, hasChanged }: Write): boolean => hasChanged && commit.at > lastUs;
  const steps = new Set(parts.flatMap((part) => part.steps));
  const isRetry = ({ kind, step }: Write): boolean => kind !== 'change' && steps.has(step);
  if (call.writes.some((one) => isAfter(one) && !isRetry(one))) return true;
  const targets = new Set(parts.flatMap((part) => part.targets));
  return [...strays].some(
    (one) =>
      isAfter(one) &&
      targets.has(one.target) &&
      !steps.has(one.step) &&
      (one.calls.length === 0 ? !habits.background.includes(one.step) : one.kind === 'removal'),
  );
}

function foundOf(
  log: CallLog,
  { call, written, missing }: Half,
  parts: readonly Part[],
  baselineCalls: number,
): WarningMatch {
  const has = listOf(written.map(([part]) => part));
  const lacks = listOf(missing);
  return {
    subject: call.name,
    names: [...written.map(([part]) => part), ...missing].flatMap(({ targets }) => targets),
    violation: {
      rule: 'half-done',
      message: `${call.words} made only some of its writes. It led to ${has} at ${seconds(written.at(-1)![1].commit.at)}, but never to ${lacks}. Nothing finished or undid it.`,
      expected: side(
        `${parts.filter(({ request }) => request === missing[0]!.request).length} writes, or none`,
        `All ${baselineCalls} such calls of a baseline run made them.`,
      ),
      observed: side(`${written.length} of them`, `Missing: ${lacks}.`),
      about: call.about,
      evidence: [
        call.began,
        ...written.map(([, { request }]) => evidenceOf(request)),
        ...(call.end === null ? [] : [call.end]),
        ...howItWasLost(log, call, written.at(-1)![1].commit),
      ],
    },
  };
}

function listOf(parts: readonly Part[]): string {
  const labels = parts.map(({ label }) => label);
  if (labels.length <= LABELS_MAX + 1) return labels.join(', ');
  return `${labels.slice(0, LABELS_MAX).join(', ')} and ${labels.length - LABELS_MAX} more writes`;
}
