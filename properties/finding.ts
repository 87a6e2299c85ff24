/**
 * Violations as plain data. A property reports a `Violation`, and the run adds the property's id and the
 * time, which makes it a `Finding`. The property also writes the sentences, next to its rule. Reports,
 * timelines and repro files should take what they need from the typed fields, so that a sentence can be
 * reworded freely.
 */
import type { Breach } from '../core/observe-messages.ts';
import type { Envelope, Observation } from '../core/observe.ts';
import type { ComparedField } from './data/compared-field.ts';
import type { Mistake } from './data/mistake.ts';
import { describeMessage, isMessage } from './heard-messages.ts';

/**
 * Identifies an observation: its kind, and the fields that distinguish it from others of the same host and
 * instant.
 */
export interface ObservationReference {
  readonly kind: string;
  readonly [field: string]: string | number | boolean;
}

/** One observation that proves a violation. */
export interface Evidence {
  /** Virtual microseconds. */
  readonly at: number;
  readonly node: number;
  /** The host's action, as the rest of a sentence that begins with its name: `committed entry 118`. */
  readonly text: string;
  /** The client's operation, by its `id` in `invoked`. */
  readonly operation?: number;
  /**
   * Lets a report find the observation in a recorded run. Without it, the report shows `text` at the host's
   * last event up to that time.
   */
  readonly observation?: ObservationReference;
}

/** The client's operation whose response is wrong. */
export interface WrongAnswer {
  /** The operation's `id` in `invoked`. */
  readonly operation: number;
  /** The correct response and the actual one, as short texts such as `185` and `141`. */
  readonly expected: string;
  readonly observed: string;
  /** The `id` of the operation that this response contradicts, if the headline mentions one. @internal */
  readonly contradicted?: number;
}

/** The expected or the observed value, which reports show side by side. */
export interface Side {
  /** The value in a few words: `3 of 5 votes`. */
  readonly answer: string;
  /** Why this is expected, or how it was observed: one sentence. */
  readonly reason: string;
  /** The index of the log entry that this value comes from. */
  readonly entry?: number;
}

export function side(answer: string, reason: string, entry?: number): Side {
  return entry === undefined ? { answer, reason } : { answer, reason, entry };
}

/**
 * What a violation is about. A property may add values under the names that its users know: `{ order: 7 }`.
 */
export interface About {
  /** The replication group, if the run has several. */
  readonly group?: number;
  readonly term?: number;
  /** Log index. */
  readonly entry?: number;
  readonly key?: string;
  readonly lock?: string;
  readonly token?: number;
  readonly barrier?: string;
  readonly generation?: number;
  readonly session?: number;
  /** Number of the request in its session. */
  readonly request?: number;
  /** The client's operation, by its `id` in `invoked`. */
  readonly operation?: number;
  readonly [name: string]: string | number | undefined;
}

/**
 * A line of a history shows the `wrong` response, is part of its `proof`, is the `legend` that explains the
 * marks of those lines, or gives `context`. Above them may be the table of the wrong response, with a line
 * for each `field`. @internal
 */
export type DetailRole = 'wrong' | 'proof' | 'legend' | 'context' | 'field';

/**
 * What only some violations have, by the tag of its kind. A lower layer adds its own kinds here, and
 * registers how reports treat them (`reports/layer.ts`). @internal
 */
export interface Details {
  /** The `details` list a history. */
  history: {
    /** The role of each line, for a report that must cut some. */
    readonly detailRoles?: readonly DetailRole[];
    /** For a lock or a barrier: the wrong response beside the closest one that the model allows. */
    readonly fields?: readonly ComparedField[];
    /** The message cannot be understood without the lines, so even a short report has them. */
    readonly needsDetails?: true;
  };
  /**
   * A user's property gave no evidence, so a timeline looks for the other side of the conflict among the
   * kinds of observation that it listens to.
   */
  heard: { readonly heardKinds: readonly string[] };
  /** The violation of a Raft whose messages were read. */
  raft: {
    /** The rule of the paper that was broken first. It identifies the bug, which shows at many lines. */
    readonly raftRule: Breach['rule'] | 'unknown';
    /** The message that broke it, by its `number` and its time. It is among the evidence. */
    readonly breach?: { readonly number: number; readonly at: number };
  };
  /** A power cut has removed a synced file. This identifies the violation that has followed from that. */
  'lost-folder': {
    readonly consequence: Pick<Finding, 'property' | 'rule' | 'topic' | 'variant' | 'details'> & {
      readonly raftRule?: string;
    };
  };
}

/** @internal */
export type Detail = { [Kind in keyof Details]: { readonly kind: Kind } & Details[Kind] }[keyof Details];

/** A violation as a property reports it. */
export interface Violation {
  /**
   * The broken rule of the property: a short name that never changes, `two-leaders`. Violations with the same
   * rule are of the same kind.
   */
  readonly rule: string;
  /** What went wrong, in one or two full sentences that include the values. */
  readonly message: string;
  /**
   * The first sentence of the message, without its full stop, for the heading of a report page. Without this
   * field, the page cuts the message at its first full stop, which may be inside a value. @internal
   */
  readonly headline?: string;
  readonly expected?: Side;
  readonly observed?: Side;
  readonly about?: About;
  /** The observations that prove it. */
  readonly evidence?: readonly Evidence[];
  /**
   * More lines for the reader, such as the part of a history that is not linearizable, or a diff of two
   * values.
   */
  readonly details?: readonly string[];
  /** Set if the response to one operation is wrong. */
  readonly wrongAnswer?: WrongAnswer;
  /**
   * Identifies the bug, if a check with runs of its own can report many different ones under one property.
   * Findings with the same subject count as one. @internal
   */
  readonly subject?: string;
  /** The line of the program that a report should point at: `shop.ts:14`. @internal */
  readonly place?: string;
  /**
   * A second line that is involved, such as the read before the write at `place`, or its caller. @internal
   */
  readonly earlierPlace?: string;
  /**
   * A sentence that says under which condition the failure happens. Only a check that has established this
   * with runs of its own sets it. @internal
   */
  readonly cause?: string;
  /**
   * Separates different bugs that break the same rule, for example by the client function or the service. It
   * must be the same in every seed, because it is part of the finding's identity. @internal
   */
  readonly topic?: string;
  /**
   * The lines and the data that identify the bug. Only a check that sees stack traces sets this field. For
   * other findings, the last step of the timeline has it. @internal
   */
  readonly mistake?: Mistake;
  /**
   * Something had still not happened at the end of the run. Its cause may come after all the evidence, so the
   * timeline goes on to that end. @internal
   */
  readonly lastsToEnd?: true;
  /** The bug duplicates or loses no row, amount or outside request, so lists rank it lower. @internal */
  readonly isMinor?: boolean;
  /**
   * Separates different bugs with the same `topic`, for example by the route. It must be the same in every
   * seed. @internal
   */
  readonly variant?: string;
  /** What only violations of its kind have. @internal */
  readonly detail?: Detail;
}

/** A violation with its property and the time of its detection. */
export interface Finding extends Omit<Violation, 'rule' | 'evidence'> {
  readonly property: string;
  /** The rule that was broken. Results that early releases stored lack it. */
  readonly rule?: string;
  readonly at: number;
  /** The number of the event that revealed the violation, or of the last event if it was found afterwards. */
  readonly seq: number;
  /** The hosts of the evidence, ascending. */
  readonly nodes: readonly number[];
  /** The observations that prove the violation, in the order of time. */
  readonly evidence: readonly Evidence[];
  /**
   * Identifies the bug in campaigns of programs. It stays the same in other seeds, and when lines move.
   * @internal
   */
  readonly id?: string;
  /** Set for a wrong response that was only found after another violation had ended the run. @internal */
  readonly isBesideAnother?: true;
  /** The one of the `details` that says which data the run has edited. A report never cuts it. @internal */
  readonly editLine?: string;
  /** For a warning: the program's own lines in the stack of the last request of its evidence. @internal */
  readonly passedLines?: readonly string[];
  /**
   * For the headline of a run: the other properties that the run has violated. One that has no report of its
   * own comes with its sentence. @internal
   */
  readonly alsoViolated?: readonly { readonly property: string; readonly sentence?: string }[];
}

/** Undefined if the violation has no detail of this kind. */
export function detailOf<Kind extends keyof Details>(
  violation: Pick<Violation, 'detail'> | null | undefined,
  kind: Kind,
): (Details[Kind] & { readonly kind: Kind }) | undefined {
  return violation?.detail?.kind === kind ? (violation.detail as never) : undefined;
}

export function breachOf(violation: Pick<Violation, 'detail'> | null | undefined): Details['raft']['breach'] {
  return detailOf(violation, 'raft')?.breach;
}

/**
 * A message that broke a rule of Raft is the cause, and so is a lost folder. No run needs to look for one.
 */
export function hasKnownCause(finding: Finding): boolean {
  return breachOf(finding) !== undefined || finding.detail?.kind === 'lost-folder';
}

/** The pieces of a finding's evidence that refer to a request to a server. */
export function requestsIn({ evidence: all }: Finding): readonly Evidence[] {
  return all.filter(
    ({ observation }) => observation?.['request'] !== undefined && observation.kind !== 'handlerWaits',
  );
}

/** Whether messages between the replicas of a program's Raft are among the evidence. */
export function citesRaftMessages({ evidence: all }: Finding): boolean {
  return all.some(({ observation }) => observation?.kind === 'raftSent');
}

/** For sorting the findings of one run: its headline comes first. */
export function byHeadline(a: Finding, b: Finding): number {
  return Number(b.alsoViolated !== undefined) - Number(a.alsoViolated !== undefined);
}

/** A key for grouping violations. Those with the same key are reported as one finding. */
export function kindOfViolation({
  property,
  rule,
  id,
  subject = id,
}: {
  readonly property: string;
  readonly rule?: string | undefined;
  readonly id?: string | undefined;
  readonly subject?: string | undefined;
}): string {
  if (subject !== undefined) return JSON.stringify([property, subject]);
  return rule === undefined ? property : `${property} ${JSON.stringify(rule)}`;
}

/** Tells a user what to do about a warning. */
export interface WarningAdvice {
  /** The line to put into the scenario so that this warning becomes a violation. */
  readonly toRule: string;
  /** The line to put into the scenario so that this warning is no longer shown. */
  readonly toSilence: string;
  /** Separates warnings of one property and rule, for example by route. It must be the same in every seed. */
  readonly subject?: string | undefined;
}

/** A warning: behaviour that looks wrong, but may be intended. It neither ends nor fails its run. */
export interface Warning extends WarningAdvice {
  readonly finding: Finding;
}

/** The lines of code behind a warning, which only stack traces show. Empty if they are unknown. */
export type WarningLines = Pick<Finding, 'place' | 'earlierPlace' | 'passedLines'>;

/** A key for grouping warnings. Those with the same key are reported as one. */
export function kindOfWarning({ finding, subject = '' }: Warning): string {
  return JSON.stringify([finding.property, finding.rule, subject]);
}

/**
 * Turns what a property passes to `fail()` into a violation. A plain sentence gets the empty rule for now,
 * because the observation that revealed the violation is not known here.
 */
export function violationOf(
  given: string | Violation,
  evidence?: readonly Evidence[],
  details?: readonly string[],
  wrongAnswer?: WrongAnswer,
): Violation {
  if (typeof given !== 'string') return given;
  return {
    rule: '',
    message: given,
    ...(evidence !== undefined && { evidence }),
    ...(details !== undefined && { details }),
    ...(wrongAnswer !== undefined && { wrongAnswer }),
  };
}

/** A reference leaves out the fields of an observation whose texts are longer than this. */
const referredMax = 200;

/** A reference to an observation: its scalar fields. */
export function referenceTo(observation: Observation): ObservationReference {
  const fields = Object.entries(observation).filter(
    ([, value]: [string, unknown]) =>
      typeof value === 'number' ||
      typeof value === 'boolean' ||
      (typeof value === 'string' && value.length <= referredMax),
  );
  return Object.fromEntries(fields) as unknown as ObservationReference;
}

/** Whether the observation has all fields of the reference, with the same values. */
export function isReferredTo(reference: ObservationReference, observation: Observation): boolean {
  const fields = observation as { readonly [field: string]: unknown };
  return Object.entries(reference).every(([field, value]) => fields[field] === value);
}

/**
 * Turns an observation into evidence. Create it when you see the observation, and keep it until you need it.
 *
 * ```ts
 * granted: (_, o, fail, at) => evidence(o, at, `granted the lease of ${o.name}`)
 * ```
 *
 * @param text what the host did, as the rest of a sentence that begins with its name; default: the
 *   observation's first fields
 */
export function evidence(
  observation: Observation,
  { at, node }: Pick<Envelope, 'at' | 'node'>,
  text: string = describe(observation),
): Evidence {
  return { at, node, text, observation: referenceTo(observation) };
}

/** The default text of `evidence`: the first fields of an observation, `applied index 7, term 2`. */
export function describe(observation: Observation): string {
  if (isMessage(observation)) return describeMessage(observation, (host) => `host ${host}`);
  const fields: string[] = [];
  for (const [name, value] of Object.entries(observation)) {
    if (name === 'kind' || fields.length === 4) continue;
    if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean')
      fields.push(`${name} ${String(value)}`);
  }
  return fields.length === 0 ? observation.kind : `${observation.kind} ${fields.join(', ')}`;
}
