/**
 * Histories of registers, locks and barriers, recorded by clients of a simulated cluster. They do not contain
 * log places, which only a simulation knows, so the checker has to search.
 */
import { HistoryRecorder } from '../../../properties/history/history.ts';
import { checkLinearizable, modelNamed } from '../../../properties/index.ts';
import type { Operation } from '../../../properties/index.ts';
import type { Property } from '../../../properties/property.ts';
import { scenario } from '../../../scenarios/engine/author/define.ts';
import { LAST_CREATION, LAST_GENERATION } from '../../../scenarios/engine/author/last-read.ts';
import { mix } from '../../../scenarios/engine/author/workload.ts';
import { lockTurns } from '../../../scenarios/replica/lock-workload.ts';
import { replica } from '../../../scenarios/replica/replica-system.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';
import type { PlannedOperation, Workload } from '../../../scenarios/engine/author/scenario.ts';

const clients = 20;
const components = 20;
const thinkMs = 20;
/** Approximate virtual time for one operation. */
const msPerLockOperation = 6.8;
const msPerBarrierOperation = 1.35;

export interface CoordinatedHistory {
  readonly model: 'lock' | 'barrier';
  /** Approximate length of the history. */
  readonly operations: number;
  readonly repeats: number;
}

/** Wall seconds for each repetition. @throws Error if the history is not linearizable */
export function measure({ model, operations, repeats }: CoordinatedHistory): readonly number[] {
  const history = coordinatedHistory(model, operations);
  return Array.from({ length: repeats }, () => {
    const beganMs = performance.now();
    const result = checkLinearizable(modelNamed(model), history, { maxStates: 1_000_000_000 });
    if (result.verdict !== 'ok') throw new Error(`the history of ${model}s: ${result.message}`);
    return (performance.now() - beganMs) / 1e3;
  });
}

/** @param operations its approximate length */
export function coordinatedHistory(
  model: 'register' | 'lock' | 'barrier',
  operations: number,
): readonly Operation[] {
  return { register: registerHistory, lock: lockHistory, barrier: barrierHistory }[model](operations);
}

/** Twenty clients share two keys. */
function registerHistory(operations: number): readonly Operation[] {
  const workload = mix({ put: 4, get: 4, cas: 1 }, { keys: 2, thinkMs });
  return historyOf('registers', workload, Math.ceil(operations * msPerBarrierOperation));
}

/** Twenty clients take turns at twenty locks. */
function lockHistory(operations: number): readonly Operation[] {
  const workload = lockTurns({ locks: components, thinkMs });
  return historyOf('locks', workload, Math.ceil(operations * msPerLockOperation));
}

/** Twenty clients meet in pairs, at two barriers for each pair. */
function barrierHistory(operations: number): readonly Operation[] {
  return historyOf('barriers', pairs(), Math.ceil(operations * msPerBarrierOperation));
}

function pairs(): Workload {
  return {
    draw({ client, totalUs, random }) {
      const participant = `p${client}`;
      const own = [client - (client % 2), client - (client % 2) + 1].map((i) => `b${i}`);
      const operations: PlannedOperation[] = [];
      const add = (op: object): number =>
        operations.push({ waitUs: random.between(0, 2 * thinkMs * 1000), op });
      for (const barrier of own) {
        add({ f: 'createBarrier', barrier, minParticipants: 2 });
        add({ f: 'register', barrier, creation: LAST_CREATION, participant });
      }
      for (let spentUs = 0; spentUs < totalUs; spentUs += 2 * thinkMs * 1000) {
        for (const barrier of own) {
          add({
            f: 'arrive',
            barrier,
            creation: LAST_CREATION,
            generation: LAST_GENERATION,
            participant,
            waitUs: 5_000_000,
          });
        }
      }
      return { mode: 'closed', operations };
    },
  };
}

/**
 * A complete run of that length. Cut off at a number of operations, the history would have open operations at
 * its end.
 */
function historyOf(name: string, workload: Workload, durationMs: number): readonly Operation[] {
  let history: readonly Operation[] = [];
  const recording: Property = {
    id: 'recording',
    sentence: 'Records the history of the clients.',
    assumes: [],
    needs: 'nothing',
    watch() {
      const recorder = new HistoryRecorder();
      return {
        on: {
          invoked: (o, envelope) => recorder.invoked(o, envelope),
          queued: (o, envelope) => recorder.queued(o, envelope),
          completed: (o, envelope) => recorder.completed(o, envelope),
          sessionEnded: (o, envelope) => recorder.sessionEnded(o, envelope),
        },
        end() {
          history = [...recorder.history(), ...recorder.sessionEnds()];
        },
      };
    },
  };
  const world = scenario({
    name: `bench/${name}`,
    nodes: 3,
    clients,
    durationMs,
    process: replica(),
    workload,
    properties: [recording],
  });
  runSeed(world, 1);
  return history.map((o) => ({ ...o, place: 0 }));
}
