/** Parts of a program's environment that are made on first use, as Node's modules are. A program cannot import them. */
import { CannotRun } from '../../cannot-run.ts';
import { noteSimulatorError } from '../errors/simulator-errors.ts';
import { makeOwnLibrary } from './own-library.ts';
import type { Guest } from '../program/guest.ts';
import { makePostgresHost } from '../../servers/postgres/host.ts';
import type { NoteRefusal } from '../../servers/refused.ts';
import { makeChannels } from '../node/threads/channels.ts';
import { makeTracer } from '../trace/tracing.ts';
import { makeFetch } from '../node/fetch/fetch.ts';
import { makeObjectUrls } from '../node/url/object-urls.ts';
import { makeUserTiming } from '../node/performance/user-timing.ts';

const inner: { readonly [name: string]: (guest: Guest) => unknown } = {
  library: makeOwnLibrary,
  fetch: makeFetch,
  channels: makeChannels,
  'object URLs': makeObjectUrls,
  'user timing': makeUserTiming,
  // For the built-in servers.
  postgres: makePostgresHost,
  tracing: makeTracer,
  refusals:
    ({ program }): NoteRefusal =>
    (answer, instead) =>
      noteSimulatorError(
        answer,
        new CannotRun('UNSUPPORTED', `${program.name} answered: ${answer}.`, instead),
      ),
  holds: (guest) => (lines: () => readonly string[]) => guest.holds(lines),
};

export function isInner(name: string): boolean {
  return Object.hasOwn(inner, name);
}

/** @returns a function that finds them for one boot */
export function innerModulesOf(guest: Guest): (name: string) => unknown {
  const made = new Map<string, unknown>();
  return (name) => {
    if (!made.has(name)) made.set(name, inner[name]!(guest));
    return made.get(name);
  };
}
