/**
 * Finds a mistake that needs no knowledge of the program: it writes data that it had read before others
 * changed it, so their change is lost.
 */
import type { RequestFacts } from '../../../core/observe-requests.ts';
import { idOfCall } from '../../../core/text/causes.ts';
import type { Violation } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import { badProperty } from '../../property.ts';
import type { Property, WatchContext } from '../../property.ts';
import { KeyUpdates } from './key-updates.ts';
import { lostDataName, reported } from './lost-update.ts';
import type { LostUpdate } from './lost-update.ts';
import { differInClocks } from './parts.ts';
import { patternOf } from '../patterns.ts';
import { RequestIndex } from './request-index.ts';
import { RowUpdates } from './row-updates.ts';
import { Tasks } from './tasks.ts';

/** Options of `lostUpdates()`. */
export interface LostUpdatesOptions {
  /**
   * These data may be overwritten: keys (`last-seen:*`), tables (`sessions`), columns (`members.last_seen`),
   * fields (`cart:*.note`) and files. `*` stands for any text.
   */
  readonly except?: readonly string[];
  /**
   * Patterns as in `except`. A lost update is usually just a warning if both writes only store the current
   * time. In the data that you list here, it is a violation.
   */
  readonly rule?: readonly string[];
}

/**
 * No change of data in a database or a file is lost: no request writes what it had read before another one
 * changed it. Atomic commands, locks, transactions that refuse, and compared versions prevent that. Only for
 * `services()`.
 *
 * ```ts
 * properties: [lostUpdates({ except: ['last-seen:*'] })]
 * ```
 */
export function lostUpdates(options: LostUpdatesOptions = {}): Property {
  const id = 'lost-updates';
  for (const name of Object.keys(options))
    if (name !== 'except' && name !== 'rule')
      throw badProperty(id, `there is no option "${name}"`, 'Its options are except and rule.');
  const matcherOf = (option: keyof LostUpdatesOptions): ((lost: LostUpdate) => boolean) => {
    const { [option]: given = [] } = options;
    if (!Array.isArray(given) || given.some((one) => typeof one !== 'string'))
      throw badProperty(id, `${option} is no list of texts`, `Write ${option}: ['last-seen:*'].`);
    const patterns = given.map(patternOf);
    return (lost) => patterns.some((pattern) => pattern.test(lost.data) || pattern.test(lostDataName(lost)));
  };
  const mayBeLost = matcherOf('except');
  const isRule = matcherOf('rule');
  return {
    id,
    sentence:
      'No request overwrites a change that another request has made since the first one read the data.',
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    hears: ['requests'],
    watch(context) {
      const checked = checkedCount(context, 'requests to databases');
      const tasks = new Tasks(context);
      const keys = new KeyUpdates();
      const rows = new RowUpdates();
      const index = RequestIndex.of(context);
      const factsOf = (request: string): RequestFacts | null => {
        const facts = index.get(request)?.facts;
        // The use of a file has the id of the HTTP request that its program works on.
        return facts === undefined || facts.kind === 'http' ? null : facts;
      };
      const check = (all: readonly LostUpdate[]): void => {
        checked.count += 1;
        const lost = all.filter((one) => !mayBeLost(one) && !isAssignment(one));
        const first = lost.find(
          (one) => isRule(one) || !isOfClocks(one, context.programs?.wallOffsetUs ?? 0),
        );
        if (first !== undefined) return context.fail(reported(first, factsOf));
        for (const one of lost) warn(context, one, reported(one, factsOf));
      };
      return {
        on: {
          invoked: (o, e) => tasks.invoked(o, e),
          completed: ({ id: call, outcome }) => {
            // A service may still work on a call whose outcome is unknown.
            if (outcome === 'info') return;
            rows.forget(idOfCall(call));
          },
          requestTaken: (o) => tasks.taken(o),
          dataUsed: (o, e) => check(keys.used(o, e, tasks.request(o.request, e))),
          statementPaused: (o, e) => rows.paused(o, e),
          statementRan: (o, e) => check(rows.ran(o, e, tasks.request(o.request, e))),
        },
      };
    },
  };
}

/**
 * A value that the caller has sent was not made from the earlier read. The last caller wins, as in any order.
 */
function isAssignment({ write, part, values: [, , written] }: LostUpdate): boolean {
  return part != null && written != null && write.task.hasSent?.(part, written) === true;
}

function isOfClocks(
  { values: [read = '', changed = '', written = ''], change, write }: LostUpdate,
  wallOffsetUs: number,
): boolean {
  return differInClocks(
    [read, changed, written],
    [(wallOffsetUs + change.at) / 1_000, (wallOffsetUs + write.at) / 1_000],
  );
}

function warn(context: WatchContext, lost: LostUpdate, violation: Violation): void {
  const subject = lost.data.includes(':') ? lost.data.replace(/:.*/s, ':*') : lostDataName(lost);
  const line = (option: string): string =>
    `lostUpdates({ ${option}: ['${subject.replaceAll(/['\\]/g, '\\$&')}'] })`;
  const message = `${violation.message} Both values are the time of their write.`;
  context.suspect({ ...violation, message }, { subject, toRule: line('rule'), toSilence: line('except') });
}
