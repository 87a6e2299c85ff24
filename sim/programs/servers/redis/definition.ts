import type { ServerDefinition } from '../definition.ts';
import { broker } from './tracing/broker.ts';
import { detection } from './detection.ts';
import type { ParsedCommand } from './tracing/facts.ts';
import { describeAnswer, describeChange, describeCommand } from './tracing/facts.ts';
import { problemOfReplica } from './masters.ts';
import { script } from './script.ts';
import { formatChunk } from './wire.ts';

export const redis: ServerDefinition<ParsedCommand> = {
  name: 'redis',
  protocol: {
    recognises: (first) => formatChunk(first, true) !== null,
    format: formatChunk,
    describe: describeCommand,
    describeAnswer,
  },
  broker,
  faults: { role: 'database' },
  lockFacts: (argv) => ({
    isDurable: ['--appendonly yes', '--appendfsync always'].every((words) => argv.join(' ').includes(words)),
    hasNoConnectionLocks: true,
  }),
  describeChange,
  detection,
  script,
  problemOf: problemOfReplica,
};
