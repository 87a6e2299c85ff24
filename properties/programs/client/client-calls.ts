/** Adds the notes of programs up to their clients and the calls of those. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Evidence } from '../../finding.ts';
import type { Handlers, Watch } from '../../property.ts';
import type { GroupLog } from './group-log.ts';
import type { CallArguments, ClientNotes, Method } from './notes.ts';

/** The time of a note, and how far the group's log had come by then. */
export interface Moment {
  readonly at: number;
  readonly index: number;
  readonly evidence: Evidence;
}

/** One `GroupClient`. A program makes a new one after it has ended the last. */
export interface Client {
  readonly id: number;
  readonly host: number;
  readonly giveUpUs: number;
  readonly created: Moment;
  readonly calls: Call[];
  /** Its first call of `close` or `leave`. */
  ending?: Call;
  /** When `close` was called, or `leave` has ended. */
  closed?: Moment;
  hasCrashed: boolean;
}

/** The function of `withLock` while it runs, or a leadership. */
export interface Work {
  readonly token: number;
  readonly began: Moment;
  aborted?: Moment & ClientNotes['workAborted'];
  ended?: Moment & ClientNotes['workEnded'];
}

export interface Call {
  readonly id: string;
  readonly client: Client;
  readonly method: Method;
  readonly args: CallArguments;
  readonly began: Moment;
  cancelled?: Moment;
  /** For a campaign: when `resign` was called. */
  resigned?: Moment;
  ready?: Moment;
  work?: Work;
  ended?: Moment & ClientNotes['callEnded'];
}

export type EndedCall = Call & Required<Pick<Call, 'ended'>>;
export type CallAtWork = Call & Required<Pick<Call, 'work'>>;

export interface CallListener {
  callback?(client: Client, note: Moment & ClientNotes['callback']): void;
  ended?(call: EndedCall): void;
  workBegan?(call: CallAtWork): void;
  workAborted?(call: CallAtWork): void;
  workEnded?(call: CallAtWork): void;
  item?(call: Call, item: unknown, moment: Moment): void;
}

type Note = { [Name in keyof ClientNotes]: { name: Name; fields: ClientNotes[Name] } }[keyof ClientNotes];

export class ClientCalls implements Watch {
  readonly clients = new Map<number, Client>();
  readonly all = new Map<string, Call>();
  /** The calls that have not ended, and those whose work runs. A crash empties both for its host. */
  readonly open = new Set<Call>();
  readonly atWork = new Set<CallAtWork>();
  readonly listeners: CallListener[] = [];
  readonly #log: GroupLog;

  readonly on: Handlers = {
    recorded: (recorded, envelope) => this.#hear(recorded, envelope),
    crashed: (_, { node }) => {
      for (const client of this.clients.values()) client.hasCrashed ||= client.host === node;
      for (const calls of [this.open, this.atWork] as Set<Call>[])
        for (const call of calls) if (call.client.hasCrashed) calls.delete(call);
    },
  };

  constructor(log: GroupLog) {
    this.#log = log;
  }

  /** The call whose work has got this token of the lock. */
  workUnder(lock: string, token: number): CallAtWork | undefined {
    return [...this.atWork].find(({ args, work }) => args.lock === lock && work.token === token);
  }

  #hear(recorded: ObservationOf<'recorded'>, { at, node }: Envelope): void {
    const note = recorded as unknown as Note;
    const moment = (text: string): Moment => ({
      at,
      index: this.#log.index,
      evidence: { at, node, text, observation: { kind: 'recorded', number: recorded.number } },
    });
    if (note.name === 'clientCreated') {
      const { client: id, giveUpMs } = note.fields;
      const created = moment('created a client');
      this.clients.set(id, {
        id,
        host: node,
        giveUpUs: giveUpMs * 1_000,
        created,
        calls: [],
        hasCrashed: false,
      });
    } else if (note.name === 'callback') {
      const told = { ...note.fields, ...moment(`had its ${note.fields.name} called`) };
      for (const listener of this.listeners) listener.callback?.(this.clients.get(told.client)!, told);
    } else if (note.name === 'callBegan') {
      const { client, call: id, method, ...args } = note.fields;
      const began = moment(`called ${method}() as call ${id}`);
      this.#begin({ id, client: this.clients.get(client)!, method, args, began });
    } else {
      const call = this.all.get(note.fields.call);
      if (call !== undefined) this.#update(call, note, (text) => moment(`${text} ${callWords(call)}`));
    }
  }

  #begin(call: Call): void {
    const { client, method, args, began } = call;
    this.all.set(call.id, call);
    this.open.add(call);
    client.calls.push(call);
    if (method === 'close' || method === 'leave') client.ending ??= call;
    if (method === 'close') client.closed ??= began;
    if (method === 'resign') this.all.get(args.campaign!)!.resigned ??= began;
  }

  #update(call: Call, note: Note, moment: (text: string) => Moment): void {
    const atWork = call as CallAtWork;
    const tell = (event: (listener: CallListener) => void): void => this.listeners.forEach(event);
    switch (note.name) {
      case 'callCancelled':
        call.cancelled ??= moment('cancelled');
        return;
      case 'streamReady':
        call.ready = moment('saw the start of');
        return;
      case 'streamItem': {
        const { item } = note.fields;
        const read = moment(`read ${JSON.stringify(item)} from`);
        return tell((listener) => listener.item?.(call, item, read));
      }
      case 'workBegan':
        call.work = { token: note.fields.token, began: moment(`got token ${note.fields.token} from`) };
        this.atWork.add(atWork);
        return tell((listener) => listener.workBegan?.(atWork));
      case 'workAborted':
        atWork.work.aborted = { ...note.fields, ...moment(`saw the signal abort (${note.fields.code}) in`) };
        return tell((listener) => listener.workAborted?.(atWork));
      case 'workEnded':
        atWork.work.ended = { ...note.fields, ...moment('ended its work in') };
        this.atWork.delete(atWork);
        return tell((listener) => listener.workEnded?.(atWork));
      case 'callEnded':
        call.ended = { ...note.fields, ...moment(`got ${endWords(note.fields)} from`) };
        this.open.delete(call);
        if (call.method === 'leave') call.client.closed ??= call.ended;
        return tell((listener) => listener.ended?.(call as EndedCall));
    }
  }
}

/** `withLock(door)` */
export function callWords({ method, args }: Call): string {
  return `${method}(${args.key ?? args.prefix ?? args.lock ?? args.participant ?? ''})`;
}

/** `the error FAILED`, or the result. */
export function endWords({ code, result }: ClientNotes['callEnded']): string {
  return code === undefined ? (JSON.stringify(result) ?? 'no error') : `the error ${code}`;
}
