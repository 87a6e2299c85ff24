/** Connects the program of a built-in server with the simulator. */
import { CannotRun } from '../../cannot-run.ts';
import type { Guest } from '../index.ts';
import { makeTracer, markAsBuiltIn, noteSimulatorError } from '../index.ts';
import { HeldStatements } from '../../faults/held-statements.ts';
import type { HostPorts } from '../../host.ts';
import type { EditResult, Store } from '../../store.ts';
import type { Connection } from '../../streams/connection.ts';
import { definitionOf } from './definitions.ts';
import { kindOf } from './programs.ts';
import type { Simulator } from './simulator.ts';
import { SIMULATOR } from './simulator.ts';

/** By the random stream of their host, which stays the same across boots. */
const keptByHost = new WeakMap<object, object>();

/** The `Program.prepare` of a built-in server. */
export function attachServer(guest: Guest): void {
  const name = kindOf(guest.program);
  const { protocol, isProxy = false, makeHost } = definitionOf(name) ?? {};
  if (!isProxy) markAsBuiltIn(guest);
  const { random, statements: held = new HeldStatements() } = guest.ports as HostPorts;
  const value: Simulator = {
    tracer: protocol === undefined ? null : makeTracer(guest, { name, protocol }),
    host: makeHost?.(guest),
    showData: (list) => void (guest.machine.listData = list),
    offerStore: (store) => void (guest.machine.store = restoringAsProgram(store, guest)),
    wallMs: () => Math.floor(guest.ports.clock.wallUs() / 1_000),
    probe: (socket, probing) =>
      (socket as { _handle?: Pick<Connection, 'probe'> | null })._handle?.probe(probing),
    held,
    below: (bound) => random.below(bound),
    kept<T extends object>(make: () => T): T {
      if (!keptByHost.has(random)) keptByHost.set(random, make());
      return keptByHost.get(random) as T;
    },
    setUpData: () => guest.program.setUp?.read(),
    saveData: (save) => void (guest.machine.saveData = save),
    noteRefusal(answer, instead) {
      const message = `${guest.program.name} answered: ${answer}.`;
      noteSimulatorError(answer, new CannotRun('UNSUPPORTED', message, instead), { isOfServer: true });
    },
  };
  Object.defineProperty(guest.globals['process'], SIMULATOR, { value });
}

/** To put data back, a server may have to write its files and to answer clients that wait. */
function restoringAsProgram(store: Store, { machine, program }: Guest): Store {
  const asProgram = (restore: () => void): void => {
    let problem: string | null = 'its server has stopped';
    machine.betweenEvents(() => {
      try {
        restore();
        problem = null;
      } catch (error) {
        problem = (error as Error).message;
      }
    });
    if (problem === null) return;
    const message = `The data of ${program.name} was not put back in full: ${problem}.`;
    throw new CannotRun('CANNOT_RUN', message, 'Make a fresh run, without faults of its disk.');
  };
  return {
    obstacle: () => store.obstacle(),
    isReplica: () => store.isReplica?.() ?? false,
    uniqueKeys: () => store.uniqueKeys?.() ?? [],
    sessions: () => store.sessions?.() ?? [],
    moveSequences: (first, apart) => store.moveSequences?.(first, apart),
    addUniqueIndex(index) {
      let problem: string | null = 'its server has no unique indexes';
      machine.betweenEvents(() => {
        if (store.addUniqueIndex !== undefined) problem = store.addUniqueIndex(index);
      });
      return problem;
    },
    tables: () => store.tables?.() ?? [],
    ...(store.schema !== undefined && { schema: store.schema.bind(store) }),
    edit(edit) {
      let result: EditResult = { error: 'its server has stopped' };
      machine.betweenEvents(() => {
        result = store.edit?.(edit) ?? { error: 'its server has no rows' };
      });
      return result;
    },
    save() {
      const state = store.save();
      return {
        changes: () => state.changes(),
        obstacle: () => state.obstacle(),
        restore: () => asProgram(() => state.restore()),
        ...(state.undo !== undefined && { undo: () => state.undo!() }),
        release: () => state.release(),
      };
    },
  };
}
