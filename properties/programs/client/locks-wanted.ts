/** Compares the locks and the places in queues that the group keeps for a client with those that it wants. */
import { callWords, type Call, type Client } from './client-calls.ts';
import { clientProperty, SOON_US, type ClientRun, type Debt } from './client-property.ts';
import type { Holding } from './group-log.ts';

export const clientLocksWanted = clientProperty({
  id: 'client-locks-wanted',
  sentence:
    'A client soon begins to work under a lock that it is granted, or releases that lock, also after a cancel, an unknown outcome or its end. It stands in the queue of a lock exactly while a call waits for it.',
  checks: 'locks',
  watch: (run) => ({
    freed: () => run.checked(),
    ended(call) {
      const holding = call.ended.code === 'NOT_GRANTED' ? grantFor(run, call) : undefined;
      if (holding === undefined) return;
      const what = `got NOT_GRANTED from ${callWords(call)}, but holds the lock with token ${holding.token}`;
      run.fail('grant-denied', call.client, what, call.began, call.ended);
    },
    *debts() {
      const unused = run.log.holdings.filter(
        ({ lock, token, freed }) => freed === undefined && run.calls.workUnder(lock, token) === undefined,
      );
      for (const client of run.calls.clients.values()) {
        // A closed client tries only for a while, so a fault may keep it from tidying up for good.
        const { closed, hasCrashed } = client;
        if (hasCrashed || (closed !== undefined && !run.isCalmSince(client, closed.at))) continue;
        const own = unused.filter(({ session }) => session?.client === client.id);
        yield* debtsOfHoldings(client, own);
        yield* debtsOfQueues(run, client, own);
      }
    },
  }),
});

/** A grant does not name its call, so this finds one only for the client's only call on that lock. */
function grantFor({ log }: ClientRun, { client, args }: Call): Holding | undefined {
  if (client.calls.filter((one) => one.args.lock === args.lock).length > 1) return undefined;
  return log.holdings.find(
    ({ lock, session, freed }) => lock === args.lock && session?.client === client.id && freed === undefined,
  );
}

function* debtsOfHoldings(client: Client, unused: readonly Holding[]): Iterable<Debt> {
  for (const { lock, token } of unused) {
    const calls = client.calls.filter(({ args }) => args.lock === lock);
    const work = calls.find((call) => call.work?.token === token)?.work;
    // The lease of work that has outlasted its client is left to expire.
    if (work?.ended !== undefined && work.ended.at >= (client.closed?.at ?? Infinity)) continue;
    const owed = `used or released its holding of ${lock} with token ${token}`;
    const proof = work?.ended ?? calls.at(-1)?.began ?? client.created;
    yield {
      rule: 'lock-kept',
      client,
      key: `${lock} ${token}`,
      clock: 'calm',
      withinUs: SOON_US,
      owed,
      proof,
    };
  }
}

function* debtsOfQueues(
  { log, calls }: ClientRun,
  client: Client,
  unused: readonly Holding[],
): Iterable<Debt> {
  const waiting = [...calls.open].filter((call) => call.client === client && waitsForLock(call));
  const places = [...log.waiters].filter(([, { session }]) => session?.client === client.id);
  for (const lock of new Set([
    ...waiting.map(({ args }) => args.lock),
    ...places.map(([, one]) => one.lock),
  ])) {
    const wanted = waiting.filter(({ args }) => args.lock === lock);
    const taken = places.filter(([, one]) => one.lock === lock).map(([request]) => request);
    const granted = unused.filter((one) => one.lock === lock).length;
    const key = [lock, ...wanted.map(({ id }) => id), ...taken].join();
    const debt = { client, key, clock: 'calm', withinUs: SOON_US } as const;
    if (taken.length > wanted.length) {
      const proof = client.calls.findLast(({ args, ended }) => args.lock === lock && ended)?.ended;
      const owed = `left the queue of ${lock} for a call that no longer waits`;
      yield { ...debt, rule: 'place-kept', owed, proof: proof ?? client.created };
    } else if (taken.length + granted < wanted.length) {
      const owed = `joined the queue for ${callWords(wanted[0]!)}`;
      yield { ...debt, rule: 'not-in-queue', owed, proof: wanted[0]!.began };
    }
  }
}

function waitsForLock({ method, work, cancelled, client }: Call): boolean {
  const isWanted = work === undefined && cancelled === undefined && client.ending === undefined;
  return isWanted && (method === 'withLock' || method === 'campaign');
}
