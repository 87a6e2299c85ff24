// Usage: node agent.mjs NAME PEERS
import { GroupClient } from 'stormglass/host';

const [name, peers] = process.argv.slice(2);
const client = new GroupClient({ peers: peers.split(',') });
await client.put(`agents/${name}`, process.pid, { ephemeral: true });
const planned = await client.barrier('planned', { minParticipants: 3 });
const finished = await client.barrier('finished', { minParticipants: 3 });
await Promise.all([planned.register(name), finished.register(name)]);

const lost = new AbortController();
const campaign = client.campaign('fleet', name, { signal: lost.signal }).catch((error) => {
  if (!lost.signal.aborted) throw error;
});
let leader;
for await (leader of client.observe('fleet')) if (leader !== null) break;
if (leader.name === name) {
  const { guard } = await campaign;
  await client.put('plan', `the plan of ${name}`, { guard });
} else lost.abort();

await pass(planned);
console.log(`${name} follows ${(await client.get('plan')).value}`);
await pass(finished);
console.log(`${name} has passed both barriers`);
await (await campaign)?.resign();
client.close();

async function pass(barrier) {
  const outcome = await barrier.arrive(name);
  if (outcome !== 'tripped') throw new Error(`barrier ${barrier.name}: ${outcome}`);
}
