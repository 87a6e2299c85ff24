/** Facts about a request that its text does not show. They blame nothing: only experiments find a cause. */
import { wholeText, type DataUse, type Request } from '../../../properties/programs/requests/requests.ts';
import { shortValue, shortValues } from '../../words/observation-words.ts';
import { changesData } from '../data.ts';

const changesMax = 3;

const UNAVAILABLE = 503;

/**
 * @param workOf names the work that sent a request
 * @returns a sentence without its full stop, by request, and the requests that were stale writes
 */
export function notesOf(
  requests: readonly Request[],
  workOf: (request: Request) => string,
): { readonly notes: ReadonlyMap<string, string>; readonly stale: ReadonlySet<string> } {
  const notes = new Map<string, string>();
  const stale = new Set<string>();
  const effects = new Map<string, number>();
  const lastRead = new Map<string, string | null>();
  for (const request of requests) {
    const effect = `${request.server} ${wholeText(request)}`;
    const times = adds(request) ? (effects.get(effect) ?? 0) + 1 : 0;
    if (times > 0) effects.set(effect, times);
    const readOf = ({ key }: DataUse): string => `${workOf(request)} ${request.server} ${key}`;
    const readByProcess = ({ key }: DataUse): string =>
      `${request.asker} ${request.askerSubprocess} ${request.server} ${key}`;
    // A request whose work is unknown may belong to any earlier request of its process.
    const seenBy = request.causedBy.kind === 'boot' ? readByProcess : readOf;
    const replaced = staleWrite(request, (use) => lastRead.get(seenBy(use)));
    if (replaced !== null) stale.add(request.id);
    const note =
      replaced ??
      changesOfScript(request) ??
      (request.answerFacts?.isUnheard === true ? 'Nobody was subscribed' : null) ??
      (times === 2 ? 'This was the second time' : null);
    if (note !== null) notes.set(request.id, note);
    for (const use of request.used)
      if (use.fields === undefined) lastRead.set(readOf(use), use.after).set(readByProcess(use), use.after);
  }
  return { notes, stale };
}

/** Whether it has another effect each time. Requests of clients are the load, and repeat by chance. */
function adds(request: Request): boolean {
  if (request.causedBy.kind === 'call' || !changesData(request) || request.status === UNAVAILABLE)
    return false;
  const { kind, action } = request.facts;
  // A POST without a body is mostly a command, which may well come twice.
  if (kind === 'http') return /^POST \S+ \S/.test(request.text);
  return action === 'appends' || (action === 'publishes' && kind === 'command');
}

/** A write replaces a value that has changed since the same work read it. */
function staleWrite(
  { facts, used }: Request,
  readBefore: (use: DataUse) => string | null | undefined,
): string | null {
  const [use] = used;
  if (use === undefined || facts.isBlind !== true) return null;
  const read = readBefore(use);
  if (read === undefined || read === use.before || use.before === null) return null;
  const [replaced, seen] = shortValues(use.before, read ?? 'nothing');
  return `It ${use.after === null ? 'deleted' : 'replaced'} ${replaced!}, though the sender had last seen ${seen!}`;
}

/** The text of a script does not say what it did. */
function changesOfScript({ facts, used }: Request): string | null {
  const changed = used.filter(({ before, after }) => before !== after);
  if (facts.action !== 'script' || changed.length === 0) return null;
  const words = changed
    .slice(0, changesMax)
    .map(({ key, after }) => (after === null ? `removed ${key}` : `set ${key} to ${shortValue(after)}`));
  const more = changed.length - words.length;
  return `It ${words.join(', ')}${more === 0 ? '' : `, and changed ${more} more`}`;
}
