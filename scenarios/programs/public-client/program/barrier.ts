/** A visit to the barrier that all clients share. */
import { cancelling, clientFor, type NotedClient, type Step } from './noted-client.ts';

interface Visit extends Step {
  /** All clients of one process use the same name, so each takes it over from its predecessor. */
  readonly participant: string;
  /** For each arrival: when to cancel it. */
  readonly arrivals: readonly (number | null)[];
  readonly deregisters: boolean;
}

const waitMs = 4_000;

export async function meet(visit: Visit): Promise<void> {
  const client = clientFor(visit);
  if (client.isAtBarrier) return;
  client.isAtBarrier = true;
  await takePart(client, visit);
  client.isAtBarrier = false;
}

async function takePart(client: NotedClient, { participant, arrivals, deregisters }: Visit): Promise<void> {
  const options = { minParticipants: 2, timeoutMs: 1_500 };
  const barrier = (await client.call('barrier', {}, () => client.group.barrier('dawn', options)))?.result;
  if (barrier === undefined || client.isEnding) return;
  const register = (): Promise<void> => barrier.register(participant, { takeOver: true });
  if ((await client.call('register', { participant }, register)) === undefined) return;
  for (const cancelAfterMs of arrivals) {
    if (client.isEnding) return;
    const ended = await client.call(
      'arrive',
      { participant, generation: barrier.generation, waitMs },
      (call) => barrier.arrive(participant, { waitMs, signal: cancelling(call, cancelAfterMs) }),
    );
    if (ended?.result !== 'broken' || client.isEnding) continue;
    await client.call('missing', { generation: barrier.generation }, () => barrier.missing());
    if (!client.isEnding) await client.call('reset', {}, () => barrier.reset());
  }
  if (deregisters && !client.isEnding)
    await client.call('deregister', { participant }, () => barrier.deregister(participant));
}
