import { createSentinel } from 'redis';
import { groupFrom } from './group.mjs';

const redis = createSentinel({
  name: 'mymaster',
  sentinelRootNodes: groupFrom(process.env),
  scanInterval: 1_000,
});
redis.on('error', () => undefined);
await redis.connect();

await redis.set('counter', 1);
console.log(
  'replicas that have it:',
  (await redis.use((client) => client.sendCommand(false, ['WAIT', '0', '0']))) >= 0,
);
console.log(await redis.get('counter'));
const role = () => redis.use((client) => client.sendCommand(false, ['ROLE']));
while ((await role())[2].length === 0) await new Promise((resolve) => setTimeout(resolve, 100));
console.log('the master may go');

for (;;) {
  const [, , replicas] = await role().catch(() => [null, null, [null]]);
  if (replicas.length === 0) break;
  await new Promise((resolve) => setTimeout(resolve, 100));
}
console.log(await redis.incr('counter'), await redis.get('counter'));
console.log(await redis.multi().incr('counter').get('counter').exec());
redis.destroy();
