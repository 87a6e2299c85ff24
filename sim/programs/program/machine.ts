/**
 * The state that all processes and threads of a machine share. As with a container, it is made anew when the
 * program of the service ends.
 */
import type { DiskError } from '../../../core/ports.ts';
import type { Store } from '../../store.ts';
import type { Alarm } from '../../streams/connection.ts';
import type { Project } from '../checkout/project.ts';
import type { SharedLocalhost } from '../network/shared-localhost.ts';
import type { ProcessTable } from './process-table.ts';
import type { Setbacks } from './setbacks.ts';

export interface Machine {
  readonly project: Project;
  /** The real path of the service's first file. */
  readonly main: string;
  /** Whether `.env` and its kind are missing from the project. */
  readonly hideEnvFiles: boolean;
  /** Null: `localhost` is only this machine. */
  readonly localhost: SharedLocalhost | null;
  readonly processes: ProcessTable;
  readonly setbacks: Setbacks;
  /** The lines of the last writes of all its programs. A logger may print from a thread. */
  readonly printed: string[][];
  /** The port that stands for the path of each Unix socket. */
  readonly socketPorts: Map<string, number>;
  /** The ports that programs got when they asked for any. */
  readonly chosenPorts: Set<number>;
  /** Where programs listen, and the addresses that their clients have chosen, by port. */
  readonly addresses: Map<number, string>;
  /** Lists the keys, rows or requests of a built-in server, for people who look into a run. */
  listData: ((isWanted?: (name: string) => boolean) => readonly string[]) | null;
  /** A server's columns, such as `public.users.name`, and its indexes, constraints and triggers. */
  listSchema?: () => { readonly columns: readonly string[]; readonly rules: readonly string[] };
  /** The data of a built-in server, at the end of a set-up. It must be fit for `v8.serialize`. */
  saveData?: () => unknown;
  /** The store of a built-in server. */
  store?: Store;
  /** Runs a function as the service's program, between events. All that follows from it is a later event. */
  betweenEvents(work: () => void): void;
  /** Sets a deadline of the machine. Its callback runs as no program. */
  later(us: number, callback: () => void): Alarm;
  /** Starts an fsync whose callback runs as no program. @param start gets the token for the request */
  fsync(start: (token: number) => void, ended: (error: DiskError | null) => void): void;
  /** Gives its programs a turn, after code outside of its events has scheduled a callback for them. */
  wake(): void;
}
