/**
 * Properties that are functions of the clients' module: each runs at the end of a run, and rejects if
 * something is wrong.
 */
import { FINAL_CHECK_BEGAN, FINAL_CHECK_ENDED } from '../../../core/final-check.ts';
import { checkedCount } from '../../../properties/checked-count.ts';
import { evidence } from '../../../properties/finding.ts';
import type { Property } from '../../../properties/property.ts';
import { checkOptions } from './check-options.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

/** A property that a function of the clients' module checks. */
export interface AtEndProperty extends Property {
  readonly calls: string;
}

const atEndOptions = {
  /** How long the function may wait, in milliseconds of virtual time: up to a day. Default: half a minute. */
  settleMs: optional<number>(),
};

/** Options of `atEnd()`. */
export interface AtEndOptions extends OptionsOf<typeof atEndOptions> {}

export function isAtEnd(property: Property): property is AtEndProperty {
  return 'calls' in property;
}

/**
 * An assertion on the final state. A client calls the exported function of this name after the faults and the
 * calls have ended. If the function throws or rejects, that is a violation. It is called again if its
 * connection fails, so it must be safe to repeat.
 * @param name a function that the clients' module exports; also the id of the property
 */
export function atEnd(name: string, options: AtEndOptions = {}): AtEndProperty {
  checkOptions('atEnd()', options, atEndOptions);
  const { settleMs } = options;
  return {
    id: name,
    sentence: `${name}() finds nothing wrong after all faults and all calls have ended.`,
    assumes: ['healed-at-end'],
    needs: 'virtual-time',
    acrossGroups: true,
    calls: name,
    ...(settleMs !== undefined && { settleMs }),
    watch(context) {
      const checked = checkedCount(context, 'final checks');
      let state: 'not called' | 'called' | 'ended' = 'not called';
      return {
        on: {
          [FINAL_CHECK_BEGAN]: (o) => {
            if (o.name === name) state = 'called';
          },
          [FINAL_CHECK_ENDED]: (o, e) => {
            if (o.name !== name) return;
            state = 'ended';
            checked.count += 1;
            if (o.problem === null) return;
            const { compared, couldNotRun, ...problem } = o.problem;
            if (couldNotRun !== undefined) {
              const { tries, obstacle } = couldNotRun;
              const tried = tries === 1 ? 'once' : `${tries} times`;
              context.fail({
                rule: 'could-not-run',
                message: `${name}() could not run, so its property was not checked. It was tried ${tried} after all faults were healed, and ${obstacle}: ${problem.message}`,
                details: problem.details,
                evidence: [evidence(o, e, `could not run ${name}(): ${obstacle}`)],
              });
              return;
            }
            context.fail({
              rule: 'assertion-failed',
              ...problem,
              ...(compared !== undefined && {
                expected: { answer: String(compared.expected), reason: `${name}() expects it.` },
                observed: { answer: String(compared.actual), reason: `${name}() found it.` },
              }),
              evidence: [evidence(o, e, `found: ${o.problem.message}`)],
            });
          },
        },
        end: () => {
          if (state === 'called') {
            context.fail({
              rule: 'no-end',
              message: `${name}() did not end, although all faults were healed. Add a timeout to what it waits for.`,
            });
          }
          if (state === 'not called')
            context.undecided(`${name}() could not be called: its client had ended.`);
        },
      };
    },
  };
}
