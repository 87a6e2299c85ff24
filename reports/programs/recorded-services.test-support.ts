/** Builds the record of a run of programs from the requests that they sent. */
import type { ProtocolNote } from '../../core/observe-notes.ts';
import type { ObservationOf } from '../../core/observe.ts';
import type { Evidence, Finding } from '../../properties/finding.ts';
import { evidence } from '../../properties/finding.ts';
import { RecordBuilder } from '../../properties/run/run-record.test-support.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { statingFacts } from '../../sim/programs/servers/notes.test-support.ts';
import { programTraits } from '../../properties/programs/traits.ts';

export interface RequestOptions {
  /** The id of the request, call or check that led to it; default: the program's own loop. */
  readonly cause?: string;
  /** Null: there is none. */
  readonly answer?: string | null;
  /** The keys of Redis: `{ stock: ['3', '2'] }`. */
  readonly used?: { readonly [key: string]: readonly [before: string | null, after: string | null] };
  /** The values of the parameters of an SQL statement. */
  readonly values?: readonly string[];
  /** The rows of its result. */
  readonly rows?: ObservationOf<'statementRan'>['rows'];
  /** How long the answer takes. */
  readonly ms?: number;
}

export class RecordedServices {
  readonly #names: readonly string[];
  readonly #run: RecordBuilder;
  readonly #boots = new Map<string, number>();
  #requests = 0;
  #calls = 0;
  #notes = 0;
  readonly #withFacts = statingFacts();

  /** @param names of the hosts, clients last. `redis`, `replica` and `db` are databases */
  constructor(...names: readonly string[]) {
    this.#names = names;
    const servers = names.findIndex((name) => name.startsWith('client'));
    this.#run = new RecordBuilder(servers, names.length);
  }

  /** The client calls a function. @returns the cause of its requests */
  call(op: object): string {
    this.#calls += 1;
    this.#run.step(this.#names.length - 1, {
      observed: [{ kind: 'invoked', process: 0, id: this.#calls, op }],
    });
    return `call ${this.#calls}`;
  }

  /** Sends a request. @returns its id, which is the cause of what the server does for it until `answer` */
  ask(
    from: string,
    to: string,
    text: string,
    { cause, answer, used = {}, values = [], rows, ms = 0 }: RequestOptions = {},
  ): string {
    const [asker, server] = [this.#names.indexOf(from), this.#names.indexOf(to)];
    this.#requests += 1;
    const request = `${server}.1.${this.#requests}`;
    const protocol = /^(redis|replica)$/.test(to) ? 'redis' : to === 'db' ? 'postgres' : 'http';
    const sent = this.#run.send(this.#run.step(asker), server, 'request');
    const taken: ObservationOf<'requestTaken'> = {
      kind: 'requestTaken',
      request,
      cause: cause ?? `boot ${asker}.${this.#boots.get(from) ?? 1}`,
      from: asker,
      place: '',
      protocol,
      text,
      values,
    };
    const uses = Object.entries(used).map(([key, [before, after]]) => ({
      kind: 'dataUsed',
      request,
      key,
      before,
      after,
    }));
    const ran = {
      kind: 'statementRan',
      request,
      session: '',
      done: /[A-Z][A-Z \d]*$/.exec(answer ?? '')?.[0] ?? '',
      rows: rows ?? [],
      inTransaction: false,
    };
    const observed = [taken, ...uses, ...(protocol === 'postgres' && answer != null ? [ran] : [])].map(
      this.#withFacts,
    );
    this.#run.step(server, { message: sent, text, observed });
    if (answer !== null && answer !== undefined) this.answer(from, to, request, answer, ms);
    return request;
  }

  answer(from: string, to: string, request: string, answer: string, ms = 0): void {
    const [asker, server] = [this.#names.indexOf(from), this.#names.indexOf(to)];
    const text = to === 'redis' || to === 'db' ? { text: answer } : {};
    const at = ms === 0 ? {} : { at: this.nowUs + ms * 1_000 };
    const step = this.#run.step(server, {
      ...at,
      observed: [this.#withFacts({ kind: 'requestAnswered', request, ...text })],
    });
    this.#run.step(asker, { message: this.#run.send(step, asker, 'response'), text: answer });
  }

  /** A program reads a file, or writes it if `after` is another content. */
  useFile(host: string, cause: string, key: string, before: string, after = before): void {
    const how = before === after ? 'read' : 'replaced';
    this.#run.step(this.#names.indexOf(host), {
      observed: [{ kind: 'dataUsed', request: cause, key, before, after, how }],
    });
  }

  print(host: string, text: string): void {
    this.#run.step(this.#names.indexOf(host), { observed: [{ kind: 'printed', level: 'log', text }] });
  }

  /** @returns the evidence that cites it */
  notes(host: string, protocol: ProtocolNote): Evidence {
    const node = this.#names.indexOf(host);
    this.#notes += 1;
    const observation = { kind: 'recorded', number: this.#notes };
    this.#run.step(node, {
      observed: [{ ...observation, name: protocol.name, fields: {}, program: 1, protocol }],
    });
    return { at: this.nowUs, node, text: protocol.name, observation };
  }

  happens(host: string, kind: 'crashed' | 'started' | 'paused' | 'resumed'): void {
    if (kind === 'started') this.#boots.set(host, (this.#boots.get(host) ?? 1) + 1);
    this.#run.step(this.#names.indexOf(host), {
      observed: [kind === 'crashed' ? { kind, power: false } : { kind }],
    });
  }

  record(): RunRecord {
    return { ...this.#run.record(), traits: programTraits, hostNames: this.#names };
  }

  get nowUs(): number {
    return this.#run.record().untilUs;
  }

  /** The client's call ends well. */
  returns(cause: string): void {
    const ended = { process: 0, outcome: 'ok', value: null, place: 0, session: 0, number: 0 };
    const id = Number(cause.slice('call '.length));
    this.#run.step(this.#names.length - 1, { observed: [{ kind: 'completed', id, ...ended }] });
  }

  /** The final check fails. */
  fails(message: string, about?: Finding['about']): Finding {
    const node = this.#names.length - 1;
    const checked = { kind: 'judged', name: 'check', problem: { message, details: [] } };
    const step = this.#run.step(node, { observed: [{ kind: 'judging', name: 'check' }, checked] });
    const { at, seq } = this.record().steps;
    const where = { at: at[step]!, seq: seq[step]! };
    const cited = evidence(checked, { ...where, node });
    return {
      property: 'check',
      message,
      ...where,
      nodes: [node],
      evidence: [cited],
      ...(about && { about }),
    };
  }
}
