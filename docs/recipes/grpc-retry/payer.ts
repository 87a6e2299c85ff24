// What the clients do, and the check at the end of a run.
import assert from 'node:assert';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { Bank, type Payment } from './bank-api.ts';

const bank = new Bank('bank:50051', grpc.credentials.createInsecure());
const ask = promisify(bank.pay!).bind(bank);

export async function pay(payment: Payment) {
  const attempt = () => ask(payment, { deadline: Date.now() + 1_000 });
  await attempt().catch(attempt);
}

export async function nothingIsPaidTwice() {
  const paid = new Set<string>();
  for await (const { invoice } of bank.list!({}, new grpc.Metadata({ waitForReady: true }))) {
    assert(!paid.has(invoice), `invoice ${invoice} was paid twice`);
    paid.add(invoice);
  }
}
