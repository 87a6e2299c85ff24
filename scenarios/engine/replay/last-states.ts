/** Keeps the states for `replay --dump`, because the world forgets a process that has crashed or thrown. */
import type { HostView } from '../../../sim/inspect.ts';
import type { StateFields } from '../../../properties/run/states.ts';
import type { RunOptions } from '../run/run-contract.ts';
import { copyState } from '../run/state-fields.ts';

export class LastStates {
  readonly #byHost: Map<number, StateFields | null>;

  constructor(hosts: readonly number[]) {
    this.#byHost = new Map(hosts.map((host) => [host, null]));
  }

  readonly stepped: NonNullable<RunOptions['onStep']> = (process, { node }) => {
    if (this.#byHost.has(node))
      this.#byHost.set(node, copyState(process, this.#byHost.get(node) ?? {})?.fields ?? null);
  };

  /** The copy also serves for a host that is up, because it shows maps and sets, and has no cycle. */
  readonly addTo = (view: HostView): HostView => {
    const fields = this.#byHost.get(view.host) ?? null;
    return fields === null ? view : { ...view, state: fields };
  };
}
