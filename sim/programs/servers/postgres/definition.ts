import type { ServerDefinition } from '../definition.ts';
import { conditionsOf } from './conditions.ts';
import { detection } from './detection.ts';
import type { ParsedStatement } from './facts.ts';
import { describeResult, describeStatement } from './facts.ts';
import { lostUpdateAdvice } from './fixes/lost-update.ts';
import { rowLock } from './fixes/row-locks.ts';
import { isCount, uniqueIndexes } from './fixes/unique-indexes.ts';
import { makePostgresHost } from './host.ts';
import { prepare } from './package.ts';
import { script } from './script.ts';
import { formatPostgres, isStartOfPostgres } from './wire.ts';

export const postgres: ServerDefinition<ParsedStatement> = {
  name: 'postgres',
  protocol: {
    recognises: isStartOfPostgres,
    format: formatPostgres,
    formatUnreported: (data, isClient) => formatPostgres(data, isClient) ?? '',
    describe: describeStatement,
    describeResult,
  },
  faults: { role: 'database' },
  conditionsOf,
  fixes: { uniqueIndexes, isCount, lostUpdateAdvice, rowLock },
  detection,
  script,
  prepare,
  makeHost: makePostgresHost,
};
