import { lossyLinks, partitions, property, scenario, withConnections } from 'stormglass';
import type { ConnectedPorts, ConnectedProcess, Connection } from 'stormglass';

/** Adds an entry every 10 ms. */
function primary({ clock, timers }: ConnectedPorts): ConnectedProcess {
  const log: number[] = [];
  const followers = new Set<Connection>();
  return {
    start: () => timers.set(0, clock.monotonicUs()),
    wake() {
      log.push(log.length + 1);
      for (const follower of followers) follower.send(log.at(-1));
      timers.set(0, clock.monotonicUs() + 10_000);
    },
    message(follower, length) {
      // What was sent over an earlier connection may not have arrived: only the follower knows.
      for (const entry of log.slice(length as number)) follower.send(entry);
      followers.add(follower);
    },
    closed: (follower) => void followers.delete(follower),
  };
}

/** Says how much it has. Where nothing comes for 200 ms it asks anew. */
function follower({ clock, connect, emit, timers }: ConnectedPorts): ConnectedProcess {
  const log: number[] = [];
  let toPrimary: Connection;
  const wait = () => timers.set(0, clock.monotonicUs() + 200_000);
  const ask = () => {
    toPrimary = connect(0);
    toPrimary.send(log.length);
    wait();
  };
  return {
    start: ask,
    message(_connection, entry) {
      log.push(entry as number);
      emit({ kind: 'stored', entry });
      wait();
    },
    wake() {
      toPrimary.close();
      ask();
    },
  };
}

export default scenario({
  name: 'log',
  nodes: 3,
  durationMs: 10_000,
  process: withConnections((ports) => (ports.node === 0 ? primary(ports) : follower(ports))),
  faults: [partitions(), lossyLinks()],
  properties: [
    property('no-gap', {
      start: () => 0,
      on: {
        stored: (last, { entry }, fail) => (entry === last + 1 ? last + 1 : fail(`${entry} after ${last}`)),
      },
    }),
  ],
});
