/** A handler for a misspelt kind never runs, so the handlers of a user's property are counted. */
import { checkedCount } from './checked-count.ts';
import { HANDLERS_SECTION, keyOfProperty } from './data/heard.ts';
import type { OwnHandler, Handlers, WatchContext } from './property.ts';

/** The same handlers. Their calls are what the property has checked. */
export function countingCalls(id: string, on: Handlers, context: WatchContext): Handlers {
  const handlers = Object.entries(on).filter(([, handle]) => handle !== undefined) as [string, OwnHandler][];
  if (handlers.length === 0) return on;
  const checked = checkedCount(context, `observations of ${handlers.map(([kind]) => kind).join(' or ')}`);
  const counting = handlers.map(([kind, handle]): [string, OwnHandler] => {
    const key = keyOfProperty(id, kind);
    context.count(HANDLERS_SECTION, key, 0);
    let hasRun = false;
    return [
      kind,
      (observation, envelope) => {
        if (!hasRun) context.count(HANDLERS_SECTION, key);
        hasRun = true;
        checked.count += 1;
        handle(observation, envelope);
      },
    ];
  });
  return Object.fromEntries(counting) as Handlers;
}
