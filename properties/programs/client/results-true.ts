/** Compares the results of calls on keys, and of `leader()`, with the group's log. */
import { callWords, endWords, type Call, type EndedCall } from './client-calls.ts';
import { clientProperty, type ClientRun } from './client-property.ts';
import type { GroupLog, KeyWrite } from './group-log.ts';

/** The fields of all the results that this checker reads. */
interface Result {
  readonly value?: unknown;
  readonly version?: number;
  readonly done?: boolean;
  readonly existed?: boolean;
  readonly index?: number;
  readonly entries?: readonly { readonly key: string; readonly value: unknown }[];
  readonly token?: number;
}

export const clientResultsTrue = clientProperty({
  id: 'client-results-true',
  sentence:
    'What a call of GroupClient returns was true during that call. A write takes effect at most once, with its guard and its conditions, and never if the caller is told that it did not happen.',
  checks: 'results',
  watch(run) {
    const written = new Map<Call, KeyWrite>();
    const counts = new Map<unknown, EndedCall>();
    return {
      written(write) {
        const call = run.calls.all.get(write.value as string);
        if (call === undefined) return;
        const mistake = written.has(call) ? 'for the second time' : mistakeInWrite(run, call, write);
        written.set(call, write);
        if (mistake === null) return;
        const what = `called ${callWords(call)}, which took effect at index ${write.index} ${mistake}`;
        run.fail('wrong-write', call.client, what, call.began, call.ended);
      },
      ended(call) {
        if (call.method === 'update' && call.ended.code === undefined) {
          const what = `got ${endWords(call.ended)} from ${callWords(call)}, as an earlier call did, so an update is lost`;
          const earlier = counts.get(call.ended.result);
          if (earlier !== undefined) run.fail('lost-update', call.client, what, earlier.ended, call.ended);
          counts.set(call.ended.result, call);
        }
        if (!['get', 'put', 'cas', 'delete', 'list', 'leader'].includes(call.method)) return;
        run.checked();
        if (isTrue(run.log, call, written.get(call))) return;
        const what = `got ${endWords(call.ended)} from ${callWords(call)}, which the group's log contradicts`;
        run.fail('wrong-result', call.client, what, call.began, call.ended);
      },
    };
  },
});

function mistakeInWrite({ log }: ClientRun, { args, client, ended }: Call, write: KeyWrite): string | null {
  const { guard, version, ephemeral = false } = args;
  if (ended !== undefined && ended.code !== 'UNKNOWN') return `after it had ended with ${endWords(ended)}`;
  if (write.key !== args.key) return `on the key ${write.key}`;
  if (guard !== undefined && log.holdingAt(guard.lock, write.index)?.token !== guard.token)
    return `although the token ${guard.token} of its guard was stale`;
  if (version !== undefined && version !== (log.writeAt(write.key, write.index - 1)?.index ?? 0))
    return `although the key did not have version ${version}`;
  if (write.session?.client !== (ephemeral ? client.id : undefined))
    return ephemeral ? "without ending with the client's session" : 'as an ephemeral key';
  return null;
}

function isTrue(log: GroupLog, call: EndedCall, write: KeyWrite | undefined): boolean {
  const { method, args, began, ended } = call;
  const { key = '', guard } = args;
  const isGuardStale = (index: number): boolean =>
    guard !== undefined && log.holdingAt(guard.lock, index)?.token !== guard.token;
  if (ended.code === 'UNKNOWN') return ended.outcome === 'info';
  if (ended.code === 'STALE_TOKEN' && !isGuardStale(ended.index)) return false;
  if (ended.code !== undefined) return write === undefined;
  if (isGuardStale(began.index)) return false;

  const result = (ended.result ?? {}) as Result;
  const during = indexesOf(began.index, ended.index);
  const wasCurrent = (index: number): boolean => {
    const { value = null, index: version = 0 } = log.writeAt(key, index) ?? {};
    return result.value === value && result.version === version;
  };
  switch (method) {
    case 'get':
      return during.some(wasCurrent);
    case 'leader':
      return during.some((index) => log.holdingAt(args.lock, index)?.token === result.token);
    case 'list':
      return isListingTrue(log, call, result);
    case 'delete':
      return result.existed === true
        ? log.writes.some((one) => one.key === key && one.value === null && one.index > began.index)
        : during.some((index) => log.writeAt(key, index) === undefined);
    default:
      if (result.done !== false) return write !== undefined && write.index === result.version;
      return write === undefined && result.version !== args.version && during.some(wasCurrent);
  }
}

/** A listing is read in pages, so each key may show another moment, from `index` on. */
function isListingTrue(
  log: GroupLog,
  { args, began, ended }: EndedCall,
  { index = -1, entries = [] }: Result,
): boolean {
  const shown = new Map(entries.map(({ key, value }) => [key, value]));
  const keys = new Set([...shown.keys(), ...log.keysAt(index).map(({ key }) => key)]);
  const moments = indexesOf(index, Math.max(index, ended.index));
  const isRight = (key: string): boolean =>
    key.startsWith(args.prefix!)
      ? moments.some((at) => log.writeAt(key, at)?.value === shown.get(key))
      : !shown.has(key);
  const isSorted = entries.every(({ key }, at) => at === 0 || entries[at - 1]!.key < key);
  return index >= began.index && isSorted && [...keys].every(isRight);
}

function indexesOf(first: number, last: number): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, later) => first + later);
}
