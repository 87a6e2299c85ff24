/** The checkers of a user's state machine. Their histories need the machine, so they are only text. */
import type { Section } from './entry.test-support.ts';

export const userMachine: Section = {
  title: 'Your state machine',
  introduction:
    'A scenario that runs [a state machine of your own](docs/core/machine.md) always has the first two checkers. It also has one for each invariant of the machine, under the name of that invariant, and checks linearizability with the machine as the model. A [`group()`](docs/backends/servers.md#group) in `services()` has them too, except linearizability, with its name after their ids: `machine-no-crash-in-a`. It also has `raft-in-a`, `locks-in-a` and `barriers-in-a`, which stand for the checkers of the core above.',
  entries: [
    {
      id: 'machine-deterministic',
      promise:
        'A command or a query does the same whenever it gets the same argument, log entry and keys. It leaves no promise or timer behind. Reading the clock or `Math.random()` is a violation only if another value changes what the function does.',
      history: [
        'n0 runs `open("ada")`, which stores `Date.now()` under `opened/ada`.',
        'The simulation runs it again with another clock, and the key gets another value.',
      ],
      observes: ['commandRan', 'functionVaried', 'functionLeftWork'],
    },
    {
      id: 'machine-no-crash',
      promise:
        'A command or a query meets no `TypeError`, `RangeError` or `ReferenceError` that JavaScript raises, and stores and returns only what JSON can hold. An error that its own code throws is a refusal, and no violation.',
      history: [
        'c0 calls `cancel(7)`, and there is no order 7.',
        'The command reads the field `state` of `undefined`.',
      ],
      observes: ['functionCrashed'],
    },
    {
      id: 'outcomes-kept',
      promise:
        'Each command has seen the keys as the entries before it left them, and what it has written and answered never changes. The built-in scenario `changing-code` checks this of the core, with a machine that is not deterministic.',
      history: [
        'c0 puts `inbox/a`. Before that entry is applied, the leader runs `look("a")`, which finds no such key.',
        'Its outcome is logged behind the put, and takes effect.',
      ],
      observes: ['commandRan', 'keyChanged', 'invoked', 'completed'],
    },
  ],
};
