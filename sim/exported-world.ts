/** The class that `stormglass/sim` exports: the event loop of `world.ts`, and methods that releases had. */
import type { AnsweredRequest } from './faults/request-match.ts';
import { listData, storeOf } from './server-data.ts';
import { statementStopped, statementTaken } from './faults/statement-triggers.ts';
import type { Store } from './store.ts';
import { World as EventLoop } from './world.ts';

/** A run in progress: create it from a plan, drive it with `run` or `step`, and read its fields. */
export class World extends EventLoop {
  /** @deprecated It serves only the built-in servers of `services()`. @internal */
  statementTaken(statement: AnsweredRequest): void {
    statementTaken(this, statement);
  }

  /** @deprecated It serves only the built-in servers of `services()`. @internal */
  statementStopped(statement: AnsweredRequest, row: number): void {
    statementStopped(this, statement, row);
  }

  /** @deprecated It serves only the built-in servers of `services()`. @internal */
  storeOf(host: number): Store | null {
    return storeOf(this, host);
  }

  /** @deprecated Use `inspect(host).state`, which includes the data of a built-in server. @internal */
  listData(host: number, isWanted?: (name: string) => boolean): readonly string[] | null {
    return listData(this, host, isWanted);
  }
}
