// The adapters for a lock, an election and a barrier.
import { GroupClient, type GroupBarrier } from 'stormglass/host';

const client = new GroupClient({ peers: [1, 2, 3].map((n) => `replica-${n}:7000`), insecure: true });
type Work = (held: { signal: AbortSignal; token: number }) => Promise<void>;
type Arrival = { parties: number; participant: string; generation: number };

export const withLock = (name: string, work: Work) => client.withLock(name, work, { ttlMs: 2_000 });

export async function lead(name: string, work: Work, { owner }: { owner: string }) {
  const leadership = await client.campaign(name, owner, { ttlMs: 2_000 });
  await work(leadership).finally(() => leadership.resign());
}

let barrier: GroupBarrier;
export async function wait(name: string, { parties, participant, generation }: Arrival) {
  if (generation === 0) {
    barrier = await client.barrier(name, { minParticipants: parties });
    await barrier.register(participant);
  }
  const outcome = await barrier.arrive(participant);
  if (outcome !== 'tripped') throw new Error(`the barrier was ${outcome}`);
}
