/**
 * Lists a program's routes for `init app`, without the full instrumentation of a `Watch`. Its probes would
 * show in errors that the user reads: `$stormglassProbes.called(...).start is not a function`.
 */
import { watchWith, type Guest, type Watcher } from '../../../../sim/programs/index.ts';
import { Boot } from '../../discovered/watch/adapter.ts';
import { adapters } from '../../discovered/watch/adapters.ts';
import { routerFrom } from '../../discovered/watch/frameworks/paths.ts';
import type { SeenRouter } from '../../discovered/watch/observed.ts';
import { safely } from '../../discovered/watch/patch.ts';

export class Routers {
  /** A host may have several processes. Each start of one has a new cache. */
  readonly #boots = new Map<Guest['cache'], Boot>();
  readonly #watcher: Watcher = {
    probes: {},
    textOf: (_, text) => text,
    parsed: (_, value) => value,
    forgives: () => false,
    loaded: (name, exports, guest) => {
      const boot = this.#boots.get(guest.cache) ?? new Boot(guest, { notes: null });
      this.#boots.set(guest.cache, boot);
      return adapters
        .filter(({ file }) => file.test(name))
        .reduce((given, adapter) => safely(() => adapter.patch(given as never, boot)) ?? given, exports);
    },
  };

  /** The programs that start during `run` are watched. */
  around<T>(run: () => T): T {
    return watchWith(this.#watcher, run);
  }

  of(host: number): SeenRouter {
    const boots = [...this.#boots.values()].filter(({ guest }) => guest.ports.node === host);
    const routers = boots.flatMap((boot) => boot.routers);
    return routerFrom(routers.map(({ framework, list }) => ({ framework, listed: safely(list) ?? [] })));
  }
}
