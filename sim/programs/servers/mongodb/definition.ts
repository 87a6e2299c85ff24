import type { ServerDefinition } from '../definition.ts';
import { conditionsOf } from './conditions.ts';
import { detection } from './detection.ts';
import type { ParsedCommand } from './facts.ts';
import { describeCommand, describeResult } from './facts.ts';
import { lostUpdateAdvice } from './lost-update.ts';
import { script } from './script.ts';
import { isCount, uniqueIndexes } from './unique-indexes.ts';
import { formatMongodb, formatWithoutGreetings, isMongodb } from './wire.ts';

export const mongodb: ServerDefinition<ParsedCommand> = {
  name: 'mongodb',
  protocol: {
    recognises: isMongodb,
    format: formatMongodb,
    formatUnreported: formatWithoutGreetings,
    describe: describeCommand,
    describeResult,
    monitorLines: /^mongodb\/lib\/(sdam\/monitor|cmap\/connection_pool)/,
  },
  faults: { role: 'database' },
  // A TTL index removes documents once a minute.
  lockFacts: () => ({ expiresLateMs: 60_000, hasNoConnectionLocks: true }),
  conditionsOf,
  fixes: { uniqueIndexes, isCount, lostUpdateAdvice },
  detection,
  script,
};
