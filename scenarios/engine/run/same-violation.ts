/** Decides whether two runs show the same violation. */
import type { Finding, Detail } from '../../../properties/finding.ts';
import type { Scenario, System } from '../author/scenario.ts';
import { idOf } from '../sources/identity.ts';
import { SourceFiles } from '../sources/source-files.ts';
import { detailOf } from '../../../properties/finding.ts';

/** Two violations are the same if these data of their findings agree. The sentences may differ. */
export interface Sought {
  readonly property: string;
  /** Undefined: any. */
  readonly rule: string | undefined;
  /** The innermost frame of a thrown error: one process may throw in several places. Undefined: any. */
  readonly frame: string | undefined;
  /** Only the findings of a run that goes past others have one. Undefined: any. */
  readonly id?: string | undefined;
  /** A smaller run must break the same rule of Raft, or it would be another known finding. Undefined: any. */
  readonly raftRule?: string | undefined;
  /** Such as the command of a machine. Undefined: any. */
  readonly topic?: string | undefined;
}

/** A finding of a run, or of a repro file. That has no `detail`, but its fields. */
export interface FoundViolation {
  readonly property: string;
  readonly rule?: string | undefined;
  readonly details?: readonly string[] | undefined;
  readonly id?: string | undefined;
  readonly detail?: Detail;
  readonly raftRule?: string | undefined;
  readonly topic?: string | undefined;
}

export function soughtOf(found: FoundViolation): Sought {
  const { property, rule, details, id, topic, raftRule = detailOf(found, 'raft')?.raftRule } = found;
  return { property, rule, id, raftRule, topic, frame: details?.find((line) => line.startsWith('at ')) };
}

/**
 * Describes the violation of a repro file: the code may have moved to another folder or another line since.
 */
export function recordedSought(found: FoundViolation): Sought {
  const { property, rule, frame } = soughtOf(found);
  return { property, rule, frame: frame && withoutPlace(frame) };
}

/** A violation as a repro file has recorded it. */
export interface RecordedViolation extends FoundViolation {
  readonly mistake?: unknown;
}

/** Compares a finding with a recorded one, without their lines. What the record lacks may be anything. */
export function isAlike(found: RecordedViolation, recorded: RecordedViolation): boolean {
  const now = subjectWithoutLines(found);
  return (
    isSameViolation(soughtOf(found), recordedSought(recorded)) &&
    subjectWithoutLines(recorded).every((then, i) => then === '' || then === now[i])
  );
}

function subjectWithoutLines({ topic = '', mistake }: RecordedViolation): readonly string[] {
  const { data } = (mistake ?? {}) as { readonly data?: unknown };
  return [topic.replaceAll(/\S+:\d+/g, ''), data === undefined ? '' : JSON.stringify(data)];
}

/** `at step (/home/me/kv.ts:4:9)` becomes `at step (kv.ts)`. */
function withoutPlace(frame: string): string {
  return frame.replaceAll(/(?<=\(|at )(?:[A-Z]:)?[\\/].*[\\/]|(?::\d+)+(?=\)?$)/g, '');
}

export function isSameViolation(
  { property, rule, frame = '', id, raftRule, topic }: Sought,
  sought: Sought,
): boolean {
  return (
    property === sought.property &&
    (sought.id === undefined || id === sought.id) &&
    (sought.raftRule === undefined || raftRule === sought.raftRule) &&
    (sought.topic === undefined || topic === sought.topic) &&
    (sought.rule === undefined || rule === sought.rule) &&
    (sought.frame === undefined || [frame, withoutPlace(frame)].includes(sought.frame))
  );
}

const sources = new WeakMap<System, SourceFiles>();

export function sourcesOf(system: System): SourceFiles {
  const known = sources.get(system) ?? new SourceFiles(system.folders);
  sources.set(system, known);
  return known;
}

/** Gives a finding its id, which stays the same in other seeds. */
export function withId({ name, system }: Scenario, finding: Finding): Finding {
  return { ...finding, id: finding.id ?? idOf(name, finding, sourcesOf(system)) };
}
