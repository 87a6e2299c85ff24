/**
 * Where a violation happened in a recorded run, and what it is about: the steps at which its evidence was
 * observed, and the entries, terms, objects and operations of these observations.
 */
import type { Observation } from '../../core/observe.ts';
import { countWhile } from '../../core/text/count-while.ts';
import { isReferredTo, type Evidence, type Finding } from '../../properties/finding.ts';
import type { Causes } from '../../properties/run/causality.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { heardBefore } from './heard-before.ts';

export interface ConflictStep {
  readonly step: number;
  /** Null if the finding has no evidence for this step. */
  readonly evidence: Evidence | null;
  /** The observation that the evidence refers to; null if there is none. */
  readonly observation: Observation | null;
}

/** A violation is about the numbers and names in the finding, and in the observations that prove it. */
const nothing = () => ({
  /** The hosts of the conflict, the senders of its messages, and the clients that requested its entries. */
  hosts: new Set<number>(),
  /** The indexes of log entries. */
  indexes: new Set<number>(),
  terms: new Set<number>(),
  /** Locks, barriers and keys. */
  names: new Set<string>(),
  sessions: new Set<number>(),
  tokens: new Set<number>(),
  generations: new Set<number>(),
  operations: new Set<number>(),
});
type Gathered = ReturnType<typeof nothing>;

export interface Subject extends Readonly<Gathered> {
  /**
   * Whether transitions of the replicated machine or answers to clients conflict. The way of the entries then
   * matters little.
   */
  readonly ofMachine: boolean;
  readonly ofElection: boolean;
}

/** The rules of a timeline read these sources. */
export interface TimelineSources {
  readonly record: RunRecord;
  readonly causes: Causes;
  /** 1 by step: it is of the conflict, or happened before it. */
  readonly past: Uint8Array;
  /** A timeline has at least one. */
  readonly conflict: readonly ConflictStep[];
  readonly subject: Subject;
}

/**
 * The steps of a finding's evidence, in order, each once. Without evidence: the last step of the hosts that
 * the finding names, or of the run. If the property gave none, also the likeliest other side of the conflict.
 */
export function conflictOf(record: RunRecord, finding: Finding): ConflictStep[] {
  const { steps } = record;
  const byStep = new Map<number, ConflictStep>();
  for (const one of stepsOfEvidence(record, finding))
    if (byStep.get(one.step)?.observation == null) byStep.set(one.step, one);
  if (byStep.size === 0) {
    const hosts = new Set(finding.nodes);
    let step = countWhile(steps.seq.length, (at) => steps.seq[at]! <= finding.seq) - 1;
    while (step >= 0 && hosts.size > 0 && !hosts.has(steps.host[step]!)) step -= 1;
    if (step >= 0) byStep.set(step, { step, evidence: null, observation: null });
  }
  const [other] = heardBefore(record, finding);
  if (other?.shared != null && !byStep.has(other.step))
    byStep.set(other.step, { step: other.step, evidence: null, observation: other.observation });
  return [...byStep.values()].sort((a, b) => a.step - b.step);
}

/** Unlike `conflictOf`, it may list a step several times: a commit, and the statement that waited for it. */
export function stepsOfEvidence(record: RunRecord, finding: Finding): ConflictStep[] {
  return finding.evidence.flatMap((evidence) => stepOfEvidence(record, evidence, finding) ?? []);
}

/**
 * The step of an evidence, with the observation that it refers to. Users' properties may give evidence
 * without a reference, and a client may still wait for its operation. That is about the last step of the host
 * up to that instant.
 */
function stepOfEvidence(record: RunRecord, evidence: Evidence, finding: Finding): ConflictStep | null {
  const { steps, observations } = record;
  const until = countWhile(
    steps.seq.length,
    (i) => steps.at[i]! <= evidence.at && steps.seq[i]! <= finding.seq,
  );
  const refers = evidence.observation !== undefined || evidence.operation !== undefined;
  const proof = refers
    ? observations.findLast(
        ({ step, observation }) =>
          step < until && steps.host[step] === evidence.node && isProof(evidence, observation),
      )
    : undefined;
  const isThen = evidence.observation !== undefined || steps.at[proof?.step ?? -1] === evidence.at;
  if (proof !== undefined && isThen) return { step: proof.step, evidence, observation: proof.observation };
  let step = until - 1;
  while (step >= 0 && steps.host[step] !== evidence.node) step -= 1;
  return step < 0 ? null : { step, evidence, observation: null };
}

function isProof({ observation: reference, operation }: Evidence, observation: Observation): boolean {
  if (reference !== undefined) return isReferredTo(reference, madeInGroup(observation) ?? observation);
  return ofClient.has(observation.kind) && (observation as { id?: unknown }).id === operation;
}

/** A user's protocol may emit a kind of the same name, which wraps nothing. */
function madeInGroup(observation: Observation): Observation | undefined {
  return observation.kind === 'inGroup' ? (observation.observation as Observation | undefined) : undefined;
}

/** The observations that clients make of their operations. */
export const ofClient: ReadonlySet<string> = new Set(['invoked', 'queued', 'completed']);

const numberFields: {
  readonly [field: string]: 'indexes' | 'terms' | 'sessions' | 'tokens' | 'generations';
} = {
  index: 'indexes',
  entry: 'indexes',
  place: 'indexes',
  term: 'terms',
  session: 'sessions',
  token: 'tokens',
  current: 'tokens',
  generation: 'generations',
};

/**
 * Collects what a violation is about from the data of the finding and from the observations that prove it.
 */
export function subjectOf(record: RunRecord, conflict: readonly ConflictStep[], finding: Finding): Subject {
  const { steps, messages } = record;
  const subject = nothing();
  for (const { step, observation } of conflict) {
    subject.hosts.add(steps.host[step]!);
    const message = steps.message[step]!;
    if (message >= 0) subject.hosts.add(steps.host[messages.step[message]!]!);
    if (observation !== null) gather(observation, subject, 0);
  }
  gather(finding.about ?? {}, subject, 0);
  // An answer does not name its object, but the request does.
  for (const { observation } of record.observations) {
    const { kind, id, op } = observation as { kind: string; id?: unknown; op?: unknown };
    if (kind !== 'invoked' || !subject.operations.has(id as number)) continue;
    if (typeof op === 'object' && op !== null) gather(op, subject, 1);
  }
  for (const numbersOf of [subject.indexes, subject.terms, subject.sessions, subject.tokens])
    numbersOf.delete(0);
  for (const host of askers(record, conflict)) subject.hosts.add(host);
  const kinds = conflict.map(({ observation }) => observation?.kind ?? '');
  return {
    ...subject,
    ofMachine: kinds.every((kind) => machineKinds.test(kind)),
    ofElection: kinds.some((kind) => electionKinds.test(kind)),
  };
}

const machineKinds =
  /^(lock|barrier|session|siblings|fence|keyChanged|watchHeard|answered|invoked|queued|completed)/;

const electionKinds = /^(voted|leaderElected|campaigned|recovered|termChanged|steppedDown)$/;

/** The clients whose requests became the entries of the conflict. */
function askers(
  { steps, messages, observations, servers }: RunRecord,
  conflict: readonly ConflictStep[],
): number[] {
  const indexes = new Set(
    conflict.map(({ observation }) => (observation as { index?: unknown } | null)?.index),
  );
  const found: number[] = [];
  for (const { step, observation } of observations) {
    if (observation.kind !== 'entryAppended' || !indexes.has((observation as { index: unknown }).index))
      continue;
    const sent = messages.step[steps.message[step]!];
    const host = sent === undefined ? -1 : steps.host[sent]!;
    if (host >= servers) found.push(host);
  }
  return found;
}

function gather(from: object, subject: Gathered, depth: number): void {
  for (const [field, value] of Object.entries(from)) {
    const kind = Object.hasOwn(numberFields, field) ? numberFields[field] : undefined;
    if (typeof value === 'number' && kind !== undefined) subject[kind].add(value);
    if (typeof value === 'string' && ['lock', 'barrier', 'key', 'parent'].includes(field) && value !== '')
      subject.names.add(value);
    if ((field === 'id' || field === 'operation') && typeof value === 'number' && depth === 0)
      subject.operations.add(value);
    if (typeof value === 'object' && value !== null && !Array.isArray(value) && depth < 2)
      gather(value, subject, depth + 1);
  }
}
