/** The examples of services that have a fix on their page, and the lines that the fix replaces. */
import { recipe } from './manual.test-support.ts';

export const examples = [
  {
    page: 'install',
    scenario: 'wallet-scenario.ts',
    failingSeed: 1,
    file: 'wallet.ts',
    mistake: /const isCovered[^]*balance -= amount;/,
  },
  {
    page: recipe('lock-lost-in-failover'),
    scenario: 'seats.ts',
    failingSeed: 5,
    file: 'hall.ts',
    mistake: "if (request.method === 'POST') tickets.push(seat);",
  },
  {
    page: recipe('grpc-retry'),
    scenario: 'invoices.ts',
    failingSeed: 1,
    file: 'bank-server.ts',
    mistake: 'payments.push(request);',
  },
] as const;
