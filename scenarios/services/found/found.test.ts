/** Services with typical mistakes, and the step of their stories that decides. */
import { test } from 'vitest';
import { expectDecidingStep } from './found.test-support.ts';

test.each<[service: string, decides: RegExp, from?: number]>([
  [
    'invoices',
    /^redis answered invoices-\d.*: SET lock:invoices .* The lock of .* had ended after 1[56]\d ms/,
  ],
  [
    'stale',
    /^catalog got from shop(?:, sent at [\d.]+ s)?: PUT \/(\w+) .*After that, shop sent no DEL price:\1,/,
    34,
  ],
  ['orders', /^warehouse got from orders: POST \/parcels .* and did not answer$/],
])('%s', (service, decides, from) => expectDecidingStep(service, decides, from));
