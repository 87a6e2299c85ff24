/**
 * Follows which call has written each key or file, and notes when another call destroys it. If two holders
 * overlap afterwards, that command is the cause, whichever fault has led to it.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { causeWithId } from '../../core/text/causes.ts';
import { hasChangedData } from '../data/data-change.ts';
import type { Handlers } from '../property.ts';
import { isInside, type Call, type Hold } from './calls.ts';
import { fileLabel, learntStepKey, requestLabel, type CallPhase } from './step-keys.ts';
import type { Terms } from './terms.ts';

export interface Harm {
  readonly how: 'deleted' | 'overwrote';
  readonly by: Call;
  /** The call whose record it was. */
  readonly of: Call;
  /** `DEL` */
  readonly command: string;
  /** As `stepKey` makes it. */
  readonly step: string;
  /**
   * False if the command has taken a part of a shared value, which may have been its own part. Also false if
   * a release has removed the record of a call that had not entered yet, which may be how it hands over.
   */
  readonly isSure: boolean;
}

interface Command {
  readonly call: Call;
  readonly name: string;
  readonly label: string;
  readonly atUs: number;
  /** It puts a new value in place of the old one. */
  readonly sets?: boolean;
}

/** A value such as a set has several writers, and a command `adds` a part to it, or `takes` one away. */
type Change = 'creates' | 'adds' | 'takes' | Harm['how'];

/** A lease begins a little before the work. */
const STALE_SHARE = 0.8;
const REMOVING = new Set(['unlink', 'rmdir', 'rm', 'rename']);
const LINKING = new Set(['link', 'symlink', 'copyfile']);

export class Harms {
  readonly on: Handlers;
  readonly #all: Harm[] = [];
  /** By host and key, or by path: the calls that have written a part of its present value. */
  readonly #writers = new Map<string, ReadonlySet<Call>>();
  readonly #terms: Terms;
  readonly #learnt: readonly string[];

  /**
   * @param calls by their ids, in the order in which they began
   * @param learnt the keys of the library's steps
   */
  constructor(calls: ReadonlyMap<number, Call>, terms: Terms, learnt: readonly string[]) {
    this.#terms = terms;
    this.#learnt = learnt;
    const namedBy = (cause: string): Call | undefined => {
      const typed = causeWithId(cause);
      return typed.kind === 'call' ? calls.get(typed.id) : undefined;
    };
    /** By host, because a server's notes on data follow the request that they belong to. */
    const latest = new Map<number, { readonly request: string; readonly command: Command }>();
    this.on = {
      requestTaken: ({ request, cause, from, facts }, { node, at }) => {
        const call = namedBy(cause) ?? [...calls.values()].findLast(({ host }) => host === from);
        if (call === undefined || facts === undefined) return;
        const command = {
          call,
          atUs: at,
          name: facts.name,
          label: requestLabel(facts),
          sets: facts.action === 'sets',
        };
        latest.set(node, { request, command });
      },
      dataUsed: (use, { node }) => {
        const taken = latest.get(node);
        if (taken?.request !== use.request || !hasChangedData(use)) return;
        this.#changed(`${node} ${use.key}`, changeOf(use, taken.command), taken.command);
      },
      fileCalled: (called, { at }) => {
        const call = namedBy(called.cause);
        if (call === undefined || called.error !== '') return;
        const command = { call, atUs: at, name: called.call, label: fileLabel(called.call, called.path) };
        for (const [path, change] of fileChangesOf(called)) this.#changed(path, change, command);
      },
    };
  }

  /** The first harm to one of these holders. Later ones may be its consequences. */
  to(holds: readonly Hold[]): Harm | undefined {
    const harms = this.#all.filter(({ of }) => holds.some(({ call }) => call === of));
    return harms.find(({ isSure }) => isSure) ?? harms[0];
  }

  #changed(key: string, change: Change, command: Command): void {
    const { call, name, label } = command;
    const writers = [...(this.#writers.get(key) ?? [])];
    // The part that is taken may be that of any writer, so only those that have entered still count.
    const others = writers.filter((one) => one !== call && one.hold !== null);
    const left = { creates: [call], overwrote: [call], deleted: [], adds: [...writers, call], takes: others };
    this.#writers.set(key, new Set(left[change]));
    if (change === 'creates' || change === 'adds') return;
    const phase = phaseOf(call);
    const how = change === 'overwrote' ? change : 'deleted';
    const step = learntStepKey(phase, label, this.#learnt);
    for (const writer of writers.filter((one) => one !== call)) {
      const needsIt = writer.hold === null ? writers.length === 1 : isInside(writer.hold);
      const isSure = change !== 'takes' && (writer.hold !== null || phase === 'asking');
      if (needsIt && !isUsual(how, command, writer, this.#terms))
        this.#all.push({ how, by: call, of: writer, command: name, step, isSure });
    }
  }
}

/** Whether correct libraries do this to the record of another call, too. */
function isUsual(
  how: Harm['how'],
  { call, atUs }: Command,
  writer: Call,
  { permits, ttlUs }: Terms,
): boolean {
  // Holders that may be inside together often take turns at writing one counter.
  const isShared = permits > 1 || (call.mode === 'read' && writer.mode === 'read');
  // To take over a lock that is a lease old is the library's job. The fault lies with its renewals.
  const isStale = call.hold === null && atUs - (writer.hold?.enteredUs ?? atUs) >= STALE_SHARE * ttlUs;
  return isStale || (how === 'overwrote' && isShared);
}

function phaseOf({ hold }: Call): CallPhase {
  if (hold === null) return 'asking';
  return isInside(hold) ? 'inside' : 'releasing';
}

function changeOf({ before, after, how }: ObservationOf<'dataUsed'>, { sets }: Command): Change {
  if (before === null) return 'creates';
  if (after === null) return 'deleted';
  if (how === 'replaced' || sets === true) return 'overwrote';
  // Notes cut long values short, so a longer one may look as long.
  return after.length < before.length ? 'takes' : 'adds';
}

function fileChangesOf(called: ObservationOf<'fileCalled'>): readonly (readonly [path: string, Change])[] {
  const { call, path, dest, mayCreate, truncates } = called;
  if (call === 'rename' && dest !== undefined)
    return [
      [path, 'deleted'],
      [dest, 'overwrote'],
    ];
  if (REMOVING.has(call)) return [[path, 'deleted']];
  if (LINKING.has(call)) return [[dest ?? path, 'creates']];
  if (truncates === true) return [[path, 'overwrote']];
  return mayCreate === true || call === 'mkdir' ? [[path, 'creates']] : [];
}
