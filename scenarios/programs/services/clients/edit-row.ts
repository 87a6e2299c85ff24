/** Lets a client change a row of a database without a request, as an operator would. */
import type { Guest } from '../../../../sim/programs/index.ts';
import { afterEvent } from '../../../../sim/programs/index.ts';
import { storeOfProcess } from '../../../../sim/server-data.ts';
import type { EditResult, Json, RowEdit, Store } from '../../../../sim/store.ts';
import { supervisorOf } from '../../../../sim/supervisor.ts';

/** A value of `set`, or an item of such a value, may be a `KeyOfRow`. */
export interface ClientEdit extends RowEdit {
  /** Many calls need the row of `where`. It is inserted with `set` if it is missing, and keeps its values. */
  readonly isShared?: true;
}

/** Stands for a column of a shared row. */
interface KeyOfRow {
  readonly $row: ClientEdit;
  readonly key: string;
}

const TAKES_US = 1_000;
const NO_MATCH = 'no row matches';

/**
 * Call it in the client's own event.
 * @returns the first row that was written. It rejects if the server is down, or has written nothing
 */
export function editRow(client: Guest, hostName: string, edit: ClientEdit): Promise<Json> {
  const hosts = client.hostsOf(hostName);
  const fleet = supervisorOf(client.ports)?.fleet;
  let result: EditResult = { error: hosts.length === 0 ? 'there is no such host' : 'its server is down' };
  // The server's program cannot run inside the client's: their promises could not be told apart.
  afterEvent(() => {
    const stores = hosts.map((host) => storeOfProcess(() => fleet?.processOf(host) ?? null, hostName));
    const store = stores.find((one) => one?.isReplica?.() === false);
    if (store?.edit !== undefined) result = written(store, edit);
  });
  return new Promise((resolve, reject) => {
    const settle = (): void => {
      if ('row' in result) resolve(result.row);
      else reject(new Error(`${edit.place} of ${hostName} was not changed: ${result.error}`));
    };
    // A timer may ring within this event, if the program's clock is ahead. An alarm of the machine cannot.
    client.work(TAKES_US, settle);
  });
}

/** All of it happens between two events, so two clients cannot both insert a shared row. */
function written(store: Store, { isShared, ...edit }: ClientEdit): EditResult {
  const write = (one: RowEdit): EditResult => store.edit?.(one) ?? { error: 'its server has no rows' };
  const { where, ...insert } = edit;
  if (isShared === true && where !== undefined) {
    const found = write({ ...edit, set: where });
    return 'error' in found && found.error === NO_MATCH ? written(store, insert) : found;
  }
  const errors: string[] = [];
  const filled = (value: Json): Json => {
    if (Array.isArray(value)) return value.map(filled);
    if (!('$row' in Object(value))) return value;
    const { $row, key } = value as unknown as KeyOfRow;
    const result = written(store, $row);
    if ('error' in result) errors.push(`${$row.place}: ${result.error}`);
    return 'row' in result ? ((result.row as Record<string, Json>)[key] ?? null) : null;
  };
  const set = Object.fromEntries(Object.entries(edit.set).map(([name, value]) => [name, filled(value)]));
  const [error] = errors;
  return error === undefined ? write({ ...edit, set }) : { error };
}
