/**
 * How the hash of a run covers the observations that Stormglass makes itself: those of the world, of the
 * built-in replica, of the kernel of programs, and of the driver of a workload. What messages and times
 * already show is left out, because it costs time. All that a user's protocol emits is hashed whole instead,
 * whatever its kind is called. A program's notes are left out like what it prints, because they may quote
 * errors whose text changes with the version of Node.
 */
import type { Observation, Ports } from '../core/ports.ts';
import { FINAL_CHECK_ENDED } from '../core/final-check.ts';
import { digestOfData } from './digest.ts';
import type { Trace } from './trace.ts';

/** The third argument of `emit` for an observation that Stormglass makes on the host of a user's client. */
export const BUILT_IN = Symbol('built in');

export function emitBuiltIn(ports: Ports, observation: Observation, group?: number): void {
  (ports.emit as (...all: unknown[]) => void)(observation, group, BUILT_IN);
}

export function hashBuiltIn(trace: Trace, kind: string, observation: Observation): void {
  // The most frequent kinds come first, because V8 compares one by one.
  switch (kind) {
    case 'applied': {
      const { index, digest, reply } = observation as { index: unknown; digest: unknown; reply: unknown };
      if (typeof index !== 'number' || typeof digest !== 'number' || typeof reply !== 'number') break;
      trace.applied(index, digest, reply);
      return;
    }
    case 'committed':
    case 'entryAppended':
    case 'fsyncStarted':
    case 'fsynced':
    case 'recordsWritten':
    case 'invoked':
      return;
    case 'completed': {
      const { id, outcome, value, place } = observation as Record<string, unknown>;
      if (typeof id !== 'number' || typeof outcome !== 'string' || typeof place !== 'number') break;
      trace.mix(id);
      trace.mix(outcome.charCodeAt(0));
      trace.mix(place);
      if (typeof value !== 'object') trace.mix(digestOfData(value));
      return;
    }
    case 'sessionOpened': {
      // The messages show the client already.
      const { client: _, ...opened } = observation as Record<string, unknown>;
      if (opened['session'] !== opened['index'] || typeof opened['ttlUs'] !== 'number') break;
      trace.mix(digestOfData(opened));
      return;
    }
    case 'recovered':
    case 'campaigned':
    case 'termChanged':
    case 'voted':
    case 'leaderElected':
    case 'limitsSet':
    case 'sessionRefused':
    case 'sessionRenewed':
    case 'steppedDown':
    case 'logTruncated':
    case 'snapshotTaken':
    case 'snapshotRestored':
    case 'stopped':
    case 'refused':
    case 'started':
    case 'crashed':
    case 'paused':
    case 'resumed':
    case 'folderSynced':
    case 'faultStarted':
    case 'faultEnded':
    case 'healed':
    case 'threw':
    case 'commandStale':
    case 'attemptQueued':
    // Texts that programs print or throw may come from the engine and change with it.
    case 'commandRan':
    case 'functionVaried':
    case 'functionLeftWork':
    case 'functionCrashed':
    case 'printed':
    case 'exited':
    case FINAL_CHECK_ENDED:
    case 'recorded':
    case 'recorderEnded':
    case 'inGroup':
    case 'raftSent':
    case 'raftGot':
    case 'sometimes':
      return;
    default:
  }
  // Another kind, or an unusual form of a known one: hash all of it.
  trace.mix(digestOfData(observation));
}
