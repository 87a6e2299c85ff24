/** The programs of the manual of 0.11.0 that take too long for `manual.test.ts`. */
import { test } from 'vitest';
import { expectAsShown, type Shown } from './manual.test-support.ts';

test.each<Shown>([
  ['install/wallet-faults.ts', '--seeds 2', null],
  ['protocols-write-a-protocol/votes.ts', 'votes-rounds --seeds 2000', 'one-leader'],
  ['core-cards/core.scenario.ts', 'lock --seeds 2', null],
  ['graceful-shutdown/shop-deployed.ts', '--seeds 2', null],
  ['grpc-retry/invoices.ts', '--seed 1', 'nothingIsPaidTwice'],
  ['job-claimed-twice/sender-scenario.ts', '--seed 2', 'at-most-once'],
  ['killed-worker/payouts-scenario.ts', '--seed 2', 'nobodyIsPaidTwice'],
  ['last-admin/teams-scenario.ts', '--seeds 1', 'atomic-calls'],
  ['lock-lost-in-failover/failover.ts', '--seed 5', 'lock-exclusion'],
  ['locks/fenced.scenario.ts', '--seeds 2', null],
  ['locks/redlock.scenario.mjs', '--seeds 2', 'card-exclusion'],
  ['lost-jobs/mailer.scenario.ts', '--seed 1', 'all-done'],
  ['lost-update/points.ts', '--seed 1', 'lost-updates'],
  ['payment-stub/payments.ts', '--seeds 5', null],
  ['pool-without-listener/orders-scenario.ts', '--seeds 5', 'no-crashes'],
  ['replicated-service/group-scenario.ts', '--seeds 1', null],
  ['two-phase-bank/bank.scenario.ts', '--seeds 5', null],
  ['upsert-twice/visits-scenario.ts', '--seed 2', 'process-alive'],
  ['write-skew/lists-scenario.ts', '--seed 1', 'isolation'],
])('%s gives its verdict', expectAsShown);
