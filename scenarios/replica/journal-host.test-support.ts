/** A host with real logs on a simulated disk. The test decides when each fsync ends. */
import { crc32c } from '../../core/bytes.ts';
import { GroupHost } from '../../core/groups/host.ts';
import type { GroupHostOptions } from '../../core/groups/host.ts';
import type { Observation } from '../../core/observe.ts';
import { DiskError } from '../../core/ports.ts';
import type { Ports, Process, Random } from '../../core/ports.ts';
import type { Entry } from '../../core/raft/entry.ts';
import type { RecoveredLog } from '../../core/wal/contract.ts';
import { Wal } from '../../core/wal/wal.ts';
import { Bench, counting } from '../../sim/disk/disk.test-support.ts';
import { streamOf } from '../../sim/random/random.ts';

/** The writes that a member was told are durable. */
interface Acknowledged {
  readonly index: number;
  readonly term: number;
}

/** Each message is a term: the member appends one entry in it. */
export class LogMember implements Process {
  readonly ports: Ports;
  readonly recovered: RecoveredLog | null = null;
  error: DiskError | null = null;
  readonly #acknowledge: (what: Acknowledged) => void;
  readonly #wal: Wal | null = null;
  readonly #entries: Entry[] = [];
  #term = 0;

  constructor(ports: Ports, acknowledge: (what: Acknowledged) => void) {
    this.ports = ports;
    this.#acknowledge = acknowledge;
    try {
      const { wal, recovered } = Wal.open(ports.disk, { group: ports.group, replica: 0 }, () => null, true);
      this.#wal = wal;
      this.recovered = recovered;
      this.#entries = [...recovered.entries];
      this.#term = recovered.term;
    } catch (thrown) {
      this.#stop(thrown);
    }
  }

  receive(_from: number, term: unknown): void {
    this.#withIdleLog((wal) => {
      this.#term = Math.max(this.#term, term as number);
      const index = this.#entries.length + 1;
      const body = counting(200, index + this.ports.group);
      const entry: Entry = {
        index,
        term: this.#term,
        kind: 'command',
        body,
        sum: crc32c(body),
        command: null,
      };
      this.#entries.push(entry);
      wal.write({ term: this.#term, votedFor: -1, truncateFrom: 0, entries: [entry] });
    });
  }

  /** Replaces all segments by a new one, as a compaction does. */
  rewrite(): void {
    this.#withIdleLog((wal) => wal.rebase(0, 0, this.#term, -1, this.#entries));
  }

  wake(): void {}

  synced(token: number, error: DiskError | null): void {
    if (this.error !== null) return;
    try {
      if (this.#wal!.synced(token, error)?.kind === 'written')
        this.#acknowledge({ index: this.#entries.length, term: this.#term });
    } catch (thrown) {
      this.#stop(thrown);
    }
  }

  #withIdleLog(act: (wal: Wal) => void): void {
    if (this.error !== null || this.#wal!.busy) return;
    try {
      act(this.#wal!);
    } catch (thrown) {
      this.#stop(thrown);
    }
  }

  #stop(thrown: unknown): void {
    if (!(thrown instanceof DiskError)) throw thrown;
    this.error = thrown;
  }
}

export class JournalHost {
  readonly bench: Bench;
  readonly acknowledged = new Map<number, Acknowledged>();
  /** The observations of this boot. */
  observed: Observation[] = [];
  host!: GroupHost<LogMember>;
  ids: readonly number[];
  options: GroupHostOptions;
  readonly #order: Random;
  #boot = 0;

  constructor(count: number, options: GroupHostOptions = { shares: true }, seed = 1) {
    this.bench = new Bench(seed);
    this.ids = Array.from({ length: count }, (_, i) => i + 1);
    this.options = options;
    this.#order = streamOf(seed, 'order');
    this.restart(false);
  }

  get members(): readonly LogMember[] {
    return this.ids.map((id) => this.host.member(id)!);
  }

  /** The paths whose fsyncs are in flight. */
  get syncing(): readonly string[] {
    return this.bench.due.map(({ path }) => path);
  }

  get journal(): readonly string[] {
    return this.bench.port.list('journal').map((name) => `journal/${name}`);
  }

  /** The groups that recovered less than they had acknowledged. */
  get losers(): readonly number[] {
    return this.ids.filter((id) => {
      const { index = 0, term = 0 } = this.acknowledged.get(id) ?? {};
      const { recovered } = this.host.member(id)!;
      return recovered !== null && (recovered.entries.length < index || recovered.term < term);
    });
  }

  restart(power: boolean): void {
    this.bench.restart(power);
    this.bench.due.length = 0;
    this.#boot += 1;
    this.observed = [];
    const ports: Ports = {
      node: 0,
      group: 0,
      boot: this.#boot,
      servers: [0, 1, 2],
      clock: { monotonicUs: () => 0, wallUs: () => 0 },
      timers: { set: () => {}, cancel: () => {} },
      transport: { send: () => {} },
      disk: this.bench.port,
      random: this.#order,
      emit: (observation) => void this.observed.push(observation),
    };
    this.host = new GroupHost(
      ports,
      this.ids.map((id) => ({ id, voters: [0, 1, 2] })),
      (own) => new LogMember(own, (what) => this.acknowledged.set(own.group, what)),
      this.options,
    );
  }

  /** One message makes these groups write. */
  write(term = 0, ids = this.ids): void {
    const messages = ids.map((group) => ({ type: 'group', group, message: term }));
    this.host.receive(1, { type: 'groups', boot: 1, messages });
  }

  /** Ends one fsync: the one at this place of `syncing`, or any. */
  step(place = this.#order.below(Math.max(1, this.bench.due.length))): void {
    const [due] = this.bench.due.splice(place, 1);
    if (due === undefined) return;
    const { token, error } = this.bench.disk.complete(due.request)!;
    this.host.synced(token, error);
  }

  failStep(place?: number): void {
    this.bench.disk.failFsyncs(true);
    this.step(place);
    this.bench.disk.failFsyncs(false);
  }

  /** Ends fsyncs until none is in flight. */
  finish(): this {
    while (this.bench.due.length > 0) this.step();
    return this;
  }

  /** All groups write so often, one round after another. */
  rounds(count: number): this {
    for (let round = 0; round < count; round += 1) {
      this.finish().write();
      this.finish();
    }
    return this;
  }
}
