/**
 * Finds a mistake that needs no knowledge of the program: it writes data that it had read before others
 * changed it, so their change is lost.
 */
import { idOfCall } from '../../core/text/causes.ts';
import { badProperty } from '../property.ts';
import type { Property } from '../property.ts';
import { KeyUpdates } from './key-updates.ts';
import { nameOf, reported } from './lost-update.ts';
import type { LostUpdate } from './lost-update.ts';
import { patternOf } from '../patterns.ts';
import { RowUpdates } from './row-updates.ts';
import { Tasks } from './tasks.ts';

/** Options of `lostUpdates()`. */
export interface LostUpdatesOptions {
  /**
   * These data may be overwritten: keys (`last-seen:*`), tables (`sessions`), columns (`members.last_seen`),
   * fields (`cart:*.note`) and files. `*` stands for any text.
   */
  readonly except?: readonly string[];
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
    if (name !== 'except')
      throw badProperty(id, `there is no option "${name}"`, 'Its only option is except.');
  const { except = [] } = options;
  if (!Array.isArray(except) || except.some((one) => typeof one !== 'string'))
    throw badProperty(id, 'except is no list of texts', "Write except: ['last-seen:*'].");
  const patterns = except.map(patternOf);
  const mayBeLost = (lost: LostUpdate): boolean =>
    patterns.some((pattern) => pattern.test(lost.data) || pattern.test(nameOf(lost)));
  return {
    id,
    sentence: 'No request overwrites a change that it does not know.',
    assumes: [],
    needs: 'virtual-time',
    acrossGroups: true,
    hearsNotes: true,
    watch(context) {
      const tasks = new Tasks(context);
      const keys = new KeyUpdates();
      const rows = new RowUpdates();
      const judge = (lost: readonly LostUpdate[]): void => {
        const first = lost.find((one) => !mayBeLost(one));
        if (first !== undefined) context.fail(reported(first));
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
          dataUsed: (o, e) => judge(keys.used(o, e, tasks.request(o.request, e))),
          statementPaused: (o, e) => rows.paused(o, e),
          statementRan: (o, e) => judge(rows.ran(o, e, tasks.request(o.request, e))),
        },
      };
    },
  };
}
