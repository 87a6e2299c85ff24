/** Feeds notes to all checkers of Raft, locks and barriers. The hosts are a, b and c. */
import type { Observation } from '../../core/observe.ts';
import { barrierProperties, lockProperties, raftSafety, Watchers } from '../index.ts';

type Host = 'a' | 'b' | 'c';
const hostNames = ['a', 'b', 'c'];
const defaults: { [family: string]: object } = {
  raft: { group: null, term: null },
  lock: { lock: 'door', holder: null, token: null, ttlUs: null, waitedUs: null, resource: null },
  barrier: { barrier: 'gate', generation: 0, participant: null, parties: 3 },
};

export class NotedRun {
  readonly watchers = new Watchers([...raftSafety, ...lockProperties, ...barrierProperties], {
    servers: [0, 1, 2],
    hosts: 3,
    hostNames,
    progressBoundUs: 10_000_000,
    rhoPpm: 10_000,
    maxStates: 1_000,
    searchAnyway: false,
    traits: { showsByNotes: true, hasConnections: true, isAsynchronous: true },
    programs: {
      services: [],
      episodes: [],
      network: { lossPpm: 0, delay: { maxUs: 1_000 } },
      working: [],
      rotations: [],
      canNote: () => this.#hasLateNotesInCode,
      usesEncoding: (encoding) => this.usesEncoding(encoding),
    },
  });
  readonly #boots = { a: 1, b: 1, c: 1 };
  #at = 60_000_000;
  #seq = 0;
  #hasLateNotesInCode = false;

  protected usesEncoding(_encoding: 'gRPC' | 'unknown'): boolean {
    return false;
  }

  withLateNotesInCode(): this {
    this.#hasLateNotesInCode = true;
    return this;
  }

  /** Each observation takes a millisecond. */
  see(host: Host, observation: Observation): this {
    this.watchers.observe(observation, this.#envelope(host));
    return this;
  }

  note(host: Host, name: string, facts: object = {}): this {
    const protocol = { ...defaults[name.split('.')[0]!], name, ...facts };
    return this.see(host, { kind: 'recorded', name, fields: {}, number: this.#seq, program: 1, protocol });
  }

  wait(ms: number): this {
    this.#at += ms * 1_000;
    return this;
  }

  restart(host: Host): this {
    return this.fault(() => {
      this.see(host, { kind: 'crashed', power: true });
      this.#boots[host] += 1;
      this.see(host, { kind: 'started' });
    });
  }

  pause(host: Host, meanwhile: (run: this) => void): this {
    return this.fault(() => {
      meanwhile(this.see(host, { kind: 'paused' }));
      this.see(host, { kind: 'resumed' });
    });
  }

  fault(meanwhile: (run: this) => void): this {
    const episode = this.#seq;
    meanwhile(this.see('a', { kind: 'faultStarted', episode, fault: 'any', targets: [] }));
    return this.see('a', { kind: 'faultEnded', episode, fault: 'any' });
  }

  /** Ends the run. It returns the violated properties, and those with a warning as `ID?`. */
  verdicts(): string[] {
    this.watchers.end(this.wait(5_000).#envelope('a'));
    const warned = [...this.watchers.warnings.values()].map(({ finding }) => `${finding.property}?`);
    return [...this.watchers.findings.map(({ property }) => property), ...warned];
  }

  #envelope(host: Host) {
    this.wait(1);
    this.#seq += 1;
    return { at: this.#at, node: hostNames.indexOf(host), group: 0, boot: this.#boots[host], seq: this.#seq };
  }
}
