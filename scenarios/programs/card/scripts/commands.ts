/**
 * Reads the *commands* of a lock library from the record of a run: its requests to servers, and its file
 * operations. Each gets the source line of the library that issued it, so that a report can say "between GET
 * (lock.js:41) and DEL (lock.js:44)". In this file, a *script* is Lua code that a server runs.
 */
import type { CallStack } from '../../../../core/observe-requests.ts';
import type { KnownObservation, Origin } from '../../../../core/observe.ts';
import { causeWithId } from '../../../../core/text/causes.ts';
import type { OfSubprocess } from '../../../../core/text/subprocess.ts';
import { fileLabel, requestLabel, type CallPhase } from '../../../../properties/programs/card/step-keys.ts';
import { factsOfRequest } from '../../../../properties/programs/requests/facts.ts';
import { distinctNames } from './distinct-names.ts';
import { routineIn } from '../../runtime/rehearsed-requests.ts';

type Envelope = OfSubprocess & { readonly atUs: number; readonly host: number };
export type Noted<Kind extends KnownObservation['kind'] = KnownObservation['kind']> = Extract<
  KnownObservation,
  { kind: Kind }
> &
  Envelope;

export interface Command extends OfSubprocess {
  readonly atUs: number;
  /** The host that made it, and the one that took it. They are the same for a system call. */
  readonly from: number;
  readonly to: number;
  readonly phase: CallPhase;
  /** The same for the same command, whatever its values are: `SET orders`. */
  readonly label: string;
  /** For people: `SET`, or `EVAL with DEL` if its line sends other scripts, too. */
  readonly name: string;
  /** Its arguments. For a script, they begin with the commands that it calls. */
  readonly words: readonly string[];
  /** The line of the library. Empty: it is not known. */
  readonly line: string;
  /** It cannot affect the lock: a driver has sent it for itself, or it was bound to fail. */
  readonly isRoutine: boolean;
  /** Its label has the digest of a script, which tells it from other commands better than its line does. */
  readonly isScript: boolean;
}

/** @param notes in the order of the run */
export function commandsIn(notes: readonly Noted[]): readonly Command[] {
  const phaseAt = phasesIn(notes);
  const requests = notes.filter((note) => note.kind === 'requestTaken');
  const files = notes.filter((note) => note.kind === 'fileCalled');
  const all = [...ofRequests(requests, notes, phaseAt), ...ofFiles(files, phaseAt)];
  const names = distinctNames(all);
  return all.map((one, i) => ({ ...one, name: names[i] ?? one.name }));
}

type PhaseAt = (note: { readonly cause: string; readonly atUs: number }) => CallPhase;

function phasesIn(notes: readonly Noted[]): PhaseAt {
  const changes = notes.filter((note) => note.kind === 'cardEntered' || note.kind === 'cardLeft');
  return ({ cause, atUs }) => {
    const typed = causeWithId(cause);
    const last = changes.findLast(
      (one) => typed.kind === 'call' && one.call === typed.id && one.atUs <= atUs,
    );
    return last === undefined ? 'asking' : last.kind === 'cardEntered' ? 'inside' : 'releasing';
  };
}

function ofFiles(calls: readonly Noted<'fileCalled'>[], phaseAt: PhaseAt): readonly Command[] {
  // Node makes the later system calls of a function such as `rm` by itself, with no line on the stack.
  const latest = new Map<string | undefined, string>();
  return calls.map((note) => {
    const { atUs, host, subprocess, call, path, within, place } = note;
    const line = within || place || (latest.get(subprocess) ?? '');
    latest.set(subprocess, line);
    const named = { label: fileLabel(call, path), name: call, line, isRoutine: false, isScript: false };
    return { ...named, words: wordsIn(path), atUs, from: host, to: host, subprocess, phase: phaseAt(note) };
  });
}

function ofRequests(
  requests: readonly Noted<'requestTaken'>[],
  notes: readonly Noted[],
  phaseAt: PhaseAt,
): readonly Command[] {
  // A later `requestTraced` has better information on which code sent a request, so it takes precedence.
  const traced = new Map(
    notes.flatMap((note) => (note.kind === 'requestTraced' ? [[note.request, note] as const] : [])),
  );
  const routine = routineIn(notes);
  const askers = requests.map((note): Asker & { readonly note: Noted<'requestTaken'> } => {
    const { place, stack = note.stack ?? [] } = traced.get(note.request) ?? note;
    return { note, label: requestLabel(factsOfRequest(note)), place, stack };
  });
  const lineOf = lineFinder(askers);
  const callsOfScripts = new Map(
    requests
      .map(factsOfRequest)
      .flatMap(({ scriptHash, scriptCalls }) => (scriptCalls ? [[scriptHash, scriptCalls] as const] : [])),
  );
  return askers.map((asker) => {
    const { note, label } = asker;
    const { name, scriptHash } = factsOfRequest(note);
    const isRoutine = routine.has(note.request);
    const named = { label, name, line: lineOf(asker), isRoutine, isScript: scriptHash !== undefined };
    const given = wordsIn(note.text.replace('(script)', '')).filter((word) => word !== name);
    const words = [...(callsOfScripts.get(scriptHash) ?? []), ...given];
    return { ...named, words, atUs: note.atUs, from: note.from, to: note.host, phase: phaseAt(note) };
  });
}

function wordsIn(text: string): readonly string[] {
  return text.match(/\w[\w.-]*/g) ?? [];
}

interface Asker extends Pick<Origin, 'place'> {
  readonly label: string;
  readonly stack: CallStack;
}

/**
 * Returns a function that picks the library's line from the call stack of a request. That is the line which
 * decides what is sent, so the fewest different commands pass through it. All commands pass through the
 * driver and its pool below it, and through the user's adapter above it.
 */
function lineFinder(all: readonly Asker[]): (asker: Asker) => string {
  const labelsAt = new Map<string, Set<string>>();
  for (const { stack, label } of all)
    for (const { line } of stack) labelsAt.getOrInsertComputed(line, () => new Set()).add(label);
  const countAt = ({ line }: CallStack[number]): number => labelsAt.get(line)?.size ?? 0;
  return ({ stack, place }) => {
    const driver = stack[0]?.owner;
    const frames = stack.filter(({ owner }) => owner === '' || owner !== driver);
    const least = Math.min(...frames.map(countAt));
    const fewest = frames.filter((frame) => countAt(frame) === least);
    const library = fewest.findLast(({ owner }) => owner !== '')?.owner ?? '';
    return fewest.find(({ owner }) => owner === library)?.line ?? place;
  };
}
