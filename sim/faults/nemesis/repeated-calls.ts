/**
 * Fault model: people click twice, and clients try again if they cannot know whether a call took effect. The
 * second call has the same arguments, and is a call of the history like any other.
 */
import type { Nemesis } from '../faults.ts';
import { hosts } from '../targets.ts';
import { frequency } from './number-rules.ts';
import { onEachHost, startsAt, stormOfChecked, withDefaults, type Span } from './storm.ts';
import { withDefault } from './option-schema.ts';
import type { OptionsOf } from './option-schema.ts';

export const doubleCall = onEachHost(
  {
    id: 'double-call',
    sentence: 'A client sends the same call twice at once, as after a double click.',
    excuses: 'failed-calls',
  },
  (control, host) => control.repeatCall(host, 'next'),
  () => {},
);
export const retriedCall = onEachHost(
  {
    id: 'retried-call',
    sentence: 'A client retries a call that ended with an unknown outcome.',
    excuses: 'failed-calls',
  },
  (control, host) => control.repeatCall(host, 'unknown'),
  () => {},
);

const repeatOptions = {
  /** The interval between two faults (default 0.3–1.5 s). */
  everyMs: withDefault<Span>([300, 1_500]),
  /** The relative frequency of calls that go out twice at once, as after a double click (default 1). */
  atOnce: withDefault(1, frequency),
  /** The relative frequency of calls that are repeated after an unknown result (default 1). */
  afterUnknown: withDefault(1, frequency),
};

/** Options of `repeatedCalls()`. */
export interface RepeatOptions extends OptionsOf<typeof repeatOptions> {}

/**
 * Lets clients send some calls twice.
 * @throws BadFaultError if an option is wrong
 */
export function repeatedCalls(options: RepeatOptions = {}): Nemesis {
  const { everyMs, atOnce, afterUnknown } = withDefaults('repeatedCalls()', options, repeatOptions);
  const onClient: Parameters<typeof startsAt>[2] = ({ servers, clients, random }) => ({
    target: clients === 0 ? hosts() : hosts(servers + random.below(clients)),
  });
  return stormOfChecked({
    everyMs,
    lastMs: 1,
    kinds: [startsAt(doubleCall, atOnce, onClient), startsAt(retriedCall, afterUnknown, onClient)],
  });
}
