/**
 * Expected against observed, in the biggest letters of the page: what the finding says of both. Of a finding
 * that does not say it, as of users' older properties, the first evidence against the last.
 */
import { lengthOfTime } from '../../../core/text/length-of-time.ts';
import { evidence, type Evidence, type Finding, type Side } from '../../../properties/finding.ts';
import type { EntryAskers } from '../../../properties/run/entry-askers.ts';
import type { EntryTimes } from '../../../properties/run/entry-times.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { AskedOperation } from '../../../properties/run/operations.ts';
import { formatAbout, sidesRepeatMessage } from '../../words/about-words.ts';
import { formatOperation } from '../../words/observation-words.ts';
import { oneLine } from '../../words/visible-text.ts';
import type { ConflictPair, ConflictSide, RoleSpan } from '../run-page.ts';
import { formatAnswer } from './operation-table.ts';
import type { PageSources } from './page-sources.ts';

/**
 * An answer and a reason are kept so far: where the page has no room for all of one it shows the beginning,
 * and the whole when it is asked for.
 */
const keptMax = 2_000;

export interface PairSources {
  readonly sources: PageSources;
  readonly asked: readonly AskedOperation[];
  readonly askers: EntryAskers;
  readonly times: EntryTimes;
  readonly roles: readonly RoleSpan[];
  readonly violating: { readonly group: number; readonly index: number };
}

export function conflictPair(known: PairSources, finding: Finding): ConflictPair | null {
  if (sidesRepeatMessage(finding, known.sources.record)) return null;
  return ofWrongAnswer(known, finding) ?? ofSides(known, finding) ?? ofEvidence(known, finding);
}

function ofWrongAnswer(known: PairSources, finding: Finding): ConflictPair | null {
  const { wrongAnswer } = finding;
  const operation = known.asked.find((one) => one.id === wrongAnswer?.operation);
  if (wrongAnswer === undefined || operation === undefined) return null;
  const { record } = known.sources;
  const server = operation.answeredBy < 0 ? null : record.steps.host[operation.answeredBy]!;
  const before = answeredBefore(known, finding, operation);
  const sure = before === undefined ? null : earlier(known, before, operation);
  const who = server === null ? 'It' : named(known, server, operation.toUs);
  const asker = nameOf(known, operation.host);
  return {
    subject: formatOperation(operation.op),
    who: whoAsked(known, operation, server),
    ...(finding.detail?.kind === 'history' && finding.detail.fields && { fields: finding.detail.fields }),
    expected: sideOf(
      known,
      wrongAnswer.expected,
      sure ?? finding.expected?.reason ?? 'No order of the operations gives another response.',
      {
        atUs: before?.toUs ?? operation.fromUs,
        node: before?.host ?? operation.host,
        entry: entryOf(before),
      },
    ),
    observed: sideOf(
      known,
      wrongAnswer.observed,
      `${who} sent this response to ${asker}. No order of the operations explains it.`,
      {
        // One that had to wait was told so before it ended.
        atUs: finding.evidence.at(-1)?.at ?? operation.toUs,
        node: operation.host,
        entry: entryOf(operation),
      },
    ),
  };
}

/**
 * An operation that had been answered when this one was asked: the one that the headline names, or else the
 * last one of the evidence.
 */
function answeredBefore(
  known: PairSources,
  finding: Finding,
  operation: AskedOperation,
): AskedOperation | undefined {
  const named = finding.wrongAnswer?.contradicted;
  const speaking = new Set(named === undefined ? finding.evidence.map((one) => one.operation) : [named]);
  return known.asked
    .filter((one) => speaking.has(one.id) && one.outcome === 'ok' && one.toUs <= operation.fromUs)
    .sort((a, b) => a.toUs - b.toUs)
    .at(-1);
}

function earlier(known: PairSources, before: AskedOperation, operation: AskedOperation): string | null {
  const gapUs = operation.fromUs - before.toUs;
  if (gapUs <= 0) return null;
  return `${nameOf(known, before.host)}’s “${formatOperation(before.op)}” had returned ${formatAnswer(before.value)}, ${lengthOfTime(gapUs)} before.`;
}

function entryOf(operation: AskedOperation | undefined): number | null {
  return operation === undefined || operation.place === 0 ? null : operation.place;
}

function ofSides(known: PairSources, finding: Finding): ConflictPair | null {
  const { expected, observed, evidence: all } = finding;
  if (expected === undefined || observed === undefined) return null;
  const side = ({ answer, reason, entry }: Side, proof: Evidence | undefined): ConflictSide =>
    sideOf(known, answer, reason, { ...placeOf(finding, proof), entry: entry ?? null });
  // The wrong entry of two logs may be the older one.
  const ofOtherLog =
    finding.rule === 'different-logs' ? all.find(({ node }) => node !== all.at(-1)?.node) : undefined;
  return {
    ...subjectOf(known, finding),
    expected: side(expected, ofOtherLog ?? all[0]),
    observed: side(observed, all.at(-1)),
  };
}

/** The observation that the timeline has found for a property that gave no evidence. */
function heardEarlier({ conflict, record }: PageSources): Evidence | undefined {
  const { step = -1, observation } = conflict.find((one) => one.evidence === null) ?? {};
  if (observation == null) return undefined;
  return evidence(observation, { at: record.steps.at[step]!, node: record.steps.host[step]! });
}

/** The first evidence against the last. Of a single one, the heading has said all. */
function ofEvidence(known: PairSources, finding: Finding): ConflictPair | null {
  const last = finding.evidence.at(-1);
  const first = finding.evidence.length > 1 ? finding.evidence[0] : heardEarlier(known.sources);
  if (first === undefined || last === undefined) return null;
  const side = (one: Evidence): ConflictSide =>
    sideOf(known, `${nameOf(known, one.node)} ${one.text}`, '', { ...placeOf(finding, one), entry: null });
  return { ...subjectOf(known, finding), isOfEvidence: true, expected: side(first), observed: side(last) };
}

function placeOf(
  { at, nodes }: Finding,
  evidence: Evidence | undefined,
): { atUs: number; node: number | null } {
  if (evidence !== undefined) return { atUs: evidence.at, node: evidence.node };
  return { atUs: at, node: nodes[0] ?? null };
}

/** The operation that the finding is about; where it is about none, what it names. */
function subjectOf(known: PairSources, finding: Finding): Pick<ConflictPair, 'subject' | 'who'> {
  const operation = operationAbout(finding, known);
  if (operation === null) return { subject: formatAbout(finding.about) || null, who: null };
  const last = known.sources.conflict.at(-1);
  const node = last === undefined ? null : known.sources.record.steps.host[last.step]!;
  return { subject: formatOperation(operation.op), who: whoAsked(known, operation, node) };
}

/**
 * The operation that a finding names: by its id, or by a session and the log entry that carries a request of
 * this session.
 */
export function operationAbout(
  { about = {}, wrongAnswer }: Finding,
  { asked, askers, violating: { group } }: Pick<PairSources, 'asked' | 'askers' | 'violating'>,
): AskedOperation | null {
  const id = wrongAnswer?.operation ?? about.operation;
  if (id !== undefined) return asked.find((one) => one.id === id) ?? null;
  if (about.session === undefined || about.entry === undefined) return null;
  const operation = askers.operationOf(group, about.entry);
  return operation?.host === askers.hostOf(group, about.session, about.entry) ? operation : null;
}

/** `c1, request 12 → n3`. */
function whoAsked(known: PairSources, operation: AskedOperation, server: number | null): string {
  const { sources, times, violating } = known;
  const number =
    operation.number > 0
      ? operation.number
      : (times.requestOf(violating.group, violating.index)?.number ?? 0);
  const ofOwn = operation.number > 0 || (operation.toUs < 0 && number > 0);
  const request = ofOwn ? `, request ${number}` : '';
  const to = server === null || server >= sources.record.servers ? '' : ` → ${nameOf(known, server)}`;
  return `${nameOf(known, operation.host)}${request}${to}`;
}

function nameOf({ sources }: PairSources, host: number): string {
  return hostName(host, sources.record);
}

/** `n3, leader of term 4,`: a server with its role just then. */
function named(known: PairSources, host: number, atUs?: number): string {
  const { sources, roles, violating } = known;
  const last = sources.conflict.at(-1);
  const when = atUs ?? (last === undefined ? 0 : sources.record.steps.at[last.step]!);
  const role = roles.findLast(
    (one) => one.host === host && one.group === violating.group && one.fromUs <= when && when <= one.toUs,
  );
  return role === undefined
    ? nameOf(known, host)
    : `${nameOf(known, host)}, ${role.role} of term ${role.term},`;
}

function sideOf(
  { sources: { timeline } }: PairSources,
  answer: string,
  reason: string,
  { atUs, node, entry }: Pick<ConflictSide, 'atUs' | 'node' | 'entry'>,
): ConflictSide {
  const step = timeline.findLast((one) => one.at === atUs && one.node === node)?.number ?? null;
  return { answer: oneLine(answer, keptMax), reason: oneLine(reason, keptMax), atUs, node, step, entry };
}
