/**
 * Runs with several groups. Each group has its own instance of every property and goal, which receives the
 * observations of its group and of the world. Findings name their group.
 *
 * Observations of a member contain its group. Observations of the world about a host (`crashed`, `started`,
 * `healed` …) go to all groups. Those about a file go to the group whose folder contains the file, because
 * each group keeps to the folder named after it. The root folder, which contains the names of these folders,
 * concerns all groups, and so does the host's journal. Paths stay unchanged, because members report the same
 * ones.
 *
 * Observations with the number of an unknown group (a request to a group that does not exist) go only to
 * properties that watch across groups.
 */
import type { Envelope, WorldObservation } from '../core/observe.ts';
import { violationOf } from './finding.ts';
import {
  isWatch,
  type GroupFacts,
  type Handlers,
  type Property,
  type Watch,
  type WatchContext,
} from './property.ts';

/** The observations of the world, and the field that names a file or folder, if there is one. */
const ofTheWorld: { readonly [K in WorldObservation['kind']]: '' | 'file' | 'folder' } = {
  started: '',
  crashed: '',
  paused: '',
  resumed: '',
  readinessTold: '',
  stateShown: '',
  roundBegan: '',
  fsyncStarted: 'file',
  fsynced: 'file',
  folderSynced: 'folder',
  damaged: 'file',
  diskRefused: 'file',
  connectionHit: '',
  addressChanged: '',
  faultStarted: '',
  faultEnded: '',
  healed: '',
  pauseBegan: '',
  pauseEnded: '',
  threw: '',
};

/** The folder in which a host keeps the writes of all its groups. */
export const journalFolder = 'journal';

type Handle = NonNullable<Handlers[string]>;

/** The first folder of a path, which is the group's number; '' for the root. */
export function topOf(path: string): string {
  const slash = path.indexOf('/');
  return slash < 0 ? path : path.slice(0, slash);
}

/**
 * Handlers that forward each observation to the groups that it concerns.
 * @param make creates the handlers of one group
 */
export function routed(groups: readonly GroupFacts[], make: (group: GroupFacts) => Handlers): Handlers {
  const made = groups.map((group) => ({ id: group.id, folder: String(group.id), on: make(group) }));
  const kinds = new Set(made.flatMap(({ on }) => Object.keys(on)));
  const routes: { [kind: string]: Handle } = {};
  for (const kind of kinds) {
    const ways = made.flatMap(({ id, folder, on }) => {
      const handle = on[kind];
      return handle === undefined ? [] : [{ id, folder, handle }];
    });
    const field = Object.hasOwn(ofTheWorld, kind) ? ofTheWorld[kind as WorldObservation['kind']] : null;
    if (field === null) {
      const byId: Handle[] = [];
      for (const { id, handle } of ways) byId[id] = handle;
      routes[kind] = (observation, envelope) => byId[envelope.group]?.(observation, envelope);
    } else if (field === '') {
      routes[kind] = (observation, envelope) => {
        for (const { handle } of ways) handle(observation, envelope);
      };
    } else {
      const byFolder = new Map(ways.map(({ folder, handle }) => [folder, handle]));
      routes[kind] = (observation, envelope) => {
        const top = topOf(String(observation[field]));
        if (top === '' || top === journalFolder) for (const { handle } of ways) handle(observation, envelope);
        else byFolder.get(top)?.(observation, envelope);
      };
    }
  }
  return routes as Handlers;
}

/** A watch that the properties of one group share. The run subscribes this in its place. */
class SharedOfGroup implements Watch {
  readonly on: Handlers;
  readonly made: unknown;
  constructor(made: unknown, group: GroupFacts) {
    this.made = made;
    this.on = isWatch(made) ? routed([group], () => made.on) : {};
  }
}

/**
 * The same property with an instance for each group of a run, if there are several. A property that watches
 * across groups is returned unchanged.
 */
export function perGroup(property: Property): Property {
  if (property.acrossGroups === true) return property;
  return {
    ...property,
    watch(context) {
      const { groups } = context;
      if (groups === undefined) return property.watch(context);
      const ends: ((envelope: Envelope) => void)[] = [];
      const on = routed(groups, (group) => {
        const watch = property.watch(contextOf(group, context));
        if (watch.end !== undefined) ends.push((envelope) => watch.end?.({ ...envelope, group: group.id }));
        return watch.on;
      });
      if (ends.length === 0) return { on };
      return {
        on,
        end(envelope) {
          for (const end of ends) end(envelope);
        },
      };
    },
  };
}

function contextOf(group: GroupFacts, context: WatchContext): WatchContext {
  const { id, voters } = group;
  return {
    ...context,
    servers: voters,
    groups: [group],
    shared: <T>(key: string, make: () => T): T =>
      context.shared(`group ${id}/${key}`, () => new SharedOfGroup(make(), group)).made as T,
    fail: (...given) => {
      const { message, about, ...rest } = violationOf(...given);
      context.fail({ ...rest, message: `Group ${id}: ${message}`, about: { ...about, group: id } });
    },
    undecided: (message) => context.undecided(`Group ${id}: ${message}`),
  };
}
