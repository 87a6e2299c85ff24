/**
 * The answer of a replay: the same run · the code changed and it still violates · the code changed and it
 * holds now. A fourth is an alarm: the code is the same and the run is not.
 */
import { LOST_FOLDER } from '../../properties/data/lost-folder.ts';
import { KEEPS_NEW_NAMES } from '../migrations/default-disk.ts';
import { counted, exact } from '../words/figures.ts';

/** Events between two checkpoints of a trace. */
export const eventsPerCheckpoint = 1_000;

export interface ReplayFacts {
  readonly recorded: RunFacts & {
    readonly property: string;
    readonly rule?: string | undefined;
    readonly event: number;
    /** Set if the plan is not the recorded one: how it has changed, as the start of a sentence. */
    readonly edit?: string | undefined;
  };
  readonly replayed: RunFacts & {
    readonly events: number;
    readonly hadAddons?: boolean;
    /** Whether the disk keeps a new file that the recorded run has lost, or may have lost. */
    readonly keepsLostFile?: boolean;
    /** A secret variable that the recorded run took is missing, or has another value. */
    readonly hasOtherSecret?: boolean;
    readonly violation: { readonly property: string; readonly event: number } | null;
  };
}

/** The identity of a run. `hash` is null if an event never ended. */
export interface RunFacts {
  readonly commit: string;
  readonly node: string;
  readonly digest: string;
  /** Digests of Stormglass and of the scenario's own files, if they were recorded. */
  readonly parts?: { readonly stormglass: string; readonly own: string } | undefined;
  /** Digest of the environment variables that the scenario's files name. */
  readonly environment?: string | undefined;
  readonly files?: FileDigests | undefined;
  readonly hash: string | null;
  readonly checkpoints: readonly string[];
}

/** The files that the programs of a run have loaded or read. A list has `NAME:TEXT` for each, as digests. */
export interface FileDigests {
  readonly packages: string;
  /** The other files. */
  readonly programs: string;
  /** The Go that has built the run's Go programs: `go1.26.3`. */
  readonly go?: string | undefined;
}

type Built = Pick<RunFacts, 'parts'>;

const MADE = 'the repro was made';

export type ReplayAnswer = 'same' | 'still-violates' | 'violates-another' | 'holds-now' | 'nondeterministic';

/**
 * Decides the answer. Equal hashes and checkpoints are the same run, whatever the files; a violation of the
 * recorded property belongs to it.
 */
export function replayAnswer({ recorded, replayed }: ReplayFacts): ReplayAnswer {
  const violated = replayed.violation?.property;
  const same =
    recorded.hash === replayed.hash && firstDifference(recorded.checkpoints, replayed.checkpoints) === null;
  if (same && violated === recorded.property && recorded.edit === undefined) return 'same';
  // A run that ends where the host's patience does has no hash, and the machine's speed decides whether it
  // comes to that.
  const mustBeSame = recorded.hash !== null && replayed.hadAddons !== true && recorded.edit === undefined;
  const isSameCode = recorded.digest === replayed.digest && changedInput(recorded, replayed) === null;
  if (isSameCode && mustBeSame) return 'nondeterministic';
  if (violated === undefined) return 'holds-now';
  return violated === recorded.property ? 'still-violates' : 'violates-another';
}

/** Position of the first checkpoint that differs, or null where one run is a beginning of the other. */
export function firstDifference(a: readonly string[], b: readonly string[]): number | null {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i += 1) if (a[i] !== b[i]) return i;
  return null;
}

export function formatReplay(facts: ReplayFacts): string {
  const { recorded, replayed } = facts;
  const at =
    replayed.violation === null
      ? ''
      : `${replayed.violation.property} at event ${exact(replayed.violation.event)}`;
  switch (replayAnswer(facts)) {
    case 'same':
      return recorded.hash === null
        ? `Same run: it reached an event that never ends, as recorded. ${recorded.property} violated again.`
        : `Same run: ${counted(replayed.events, 'event')}, hash ${recorded.hash} as recorded. ${recorded.property} ${recorded.rule === 'could-not-run' ? 'could not run' : 'violated'} again at event ${exact(recorded.event)}.`;
    case 'still-violates':
      return `${changed(facts)}, and it still violates: ${at} (${differs(facts)}).`;
    case 'violates-another':
      return `${changed(facts)}: ${recorded.property} passes now, but it violates ${at} (${differs(facts)}).${whyGone(facts)}`;
    case 'holds-now':
      return `${changed(facts)}, and it passes now (${differs(facts)}).${whyGone(facts)}`;
    case 'nondeterministic':
      return `Not deterministic: the code has not changed, but the run differs from the recorded one: hash ${replayed.hash ?? 'none'}, recorded ${recorded.hash ?? 'none'} (${differs(facts)}). Recorded on node ${recorded.node}, replayed on node ${replayed.node}.${recorded.files === undefined && replayed.files !== undefined ? ' This repro is too old to show whether a file of a package has changed.' : ''}`;
  }
}

function changed({ recorded, replayed }: ReplayFacts): string {
  const input = recorded.digest === replayed.digest ? changedInput(recorded, replayed) : null;
  if (recorded.edit !== undefined)
    return recorded.digest === replayed.digest && input === null
      ? recorded.edit
      : `${recorded.edit}, the code has changed as well`;
  if (input !== null) return `${input} changed since ${MADE}`;
  if (replayed.hadAddons === true && recorded.digest === replayed.digest)
    return 'The run has native addons, and differs from the recorded one';
  const since = recorded.commit === 'unknown' ? MADE : recorded.commit;
  return changeOfStormglass(recorded, replayed) ?? `Code changed since ${since}`;
}

/** What has changed beside the digest of a repro, which has only the lockfile and the scenario's files. */
function changedInput(then: RunFacts, now: ReplayFacts['replayed']): string | null {
  const file = changedFile(then, now);
  if (file !== null) return file;
  if (now.hasOtherSecret === true) return 'A secret in the environment';
  const hasOtherVariable = then.environment !== undefined && then.environment !== now.environment;
  return hasOtherVariable ? 'An environment variable that your files name' : null;
}

function changedFile({ files: then }: RunFacts, { files: now }: RunFacts): string | null {
  if (then === undefined || now === undefined) return null;
  if (then.go !== undefined && now.go !== undefined && then.go !== now.go)
    return `Go, which was ${then.go} and is ${now.go},`;
  if (hasOtherText(then.programs, now.programs)) return 'A file of your programs';
  return hasOtherText(then.packages, now.packages) ? 'A file of a package' : null;
}

/** A run that differs may use other files, so only those of both count. Several files may have one name. */
function hasOtherText(then: string, now: string): boolean {
  const namesOnlyIn = (list: string, other: string): readonly string[] => {
    const shared = new Set(other.split(' '));
    return list.split(' ').flatMap((entry) => (shared.has(entry) ? [] : entry.split(':', 1)));
  };
  const gone = new Set(namesOnlyIn(then, now));
  return namesOnlyIn(now, then).some((name) => gone.has(name));
}

/** The start of a sentence; null if it is the build that has made the repro. */
export function changeOfStormglass({ parts: then }: Built, { parts: now }: Built): string | null {
  if (then?.stormglass === now?.stormglass) return null;
  if (then === undefined) return `Stormglass changed since ${MADE} (your files may have, too)`;
  return `Stormglass${then.own === now?.own ? '' : ' and your files'} changed since ${MADE}`;
}

function whyGone({ recorded, replayed }: ReplayFacts): string {
  if (recorded.edit !== undefined && recorded.digest === replayed.digest) return '';
  if (replayed.keepsLostFile !== true) return noFix(recorded, replayed);
  const hasLost = recorded.property === LOST_FOLDER ? 'has removed' : 'may have removed';
  return ` This proves no fix: in the recorded run, a power cut ${hasLost} a synced file whose folder was not synced. ${KEEPS_NEW_NAMES}`;
}

/** A sentence, after a space, for a violation that is gone. Empty unless Stormglass has changed. */
export function noFix(recorded: Built, replayed: Built): string {
  if (changeOfStormglass(recorded, replayed) === null) return '';
  return recorded.parts?.own === replayed.parts?.own
    ? ' Your files are the same, so the change of Stormglass may have removed the violation, and this proves no fix.'
    : ' The reason may be the change of Stormglass, and not your fix.';
}

function differs({ recorded, replayed }: ReplayFacts): string {
  if (recorded.hash === replayed.hash) return 'the events are the same';
  const at = firstDifference(recorded.checkpoints, replayed.checkpoints);
  const equal = at ?? Math.min(recorded.checkpoints.length, replayed.checkpoints.length);
  return equal === 0
    ? `the runs diverge within the first ${counted(eventsPerCheckpoint, 'event')}`
    : `the runs diverge after event ${exact(equal * eventsPerCheckpoint)}`;
}
