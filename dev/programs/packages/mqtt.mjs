import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Aedes } from 'aedes';
import mqtt from 'mqtt';

const broker = await Aedes.createBroker();
broker.on('clientDisconnect', ({ id }) => console.log(id, 'has gone'));
const server = createServer(broker.handle);
await new Promise((resolve) => server.listen(0, resolve));
const url = `mqtt://localhost:${server.address().port}`;

const garden = await mqtt.connectAsync(url, {
  clientId: 'garden',
  will: { topic: 'garden/state', payload: 'lost', qos: 1, retain: true },
});
const house = await mqtt.connectAsync(url, { clientId: 'house' });
const heard = [];
house.on('message', (topic, payload) => heard.push(`${topic} ${payload}`));
console.log(await house.subscribeAsync('garden/#', { qos: 1 }));

await garden.publishAsync('garden/water', '12 l', { qos: 1 });
await garden.publishAsync('garden/gate', 'open', { qos: 2, retain: true });
const late = await mqtt.connectAsync(url, { clientId: 'late' });
const retained = once(late, 'message');
await late.subscribeAsync('garden/gate');
const [topic, payload, { retain }] = await retained;
console.log('late', topic, String(payload), retain);
while (heard.length < 2) await sleep(10);

garden.stream.destroy();
garden.options.reconnectPeriod = 0;
while (heard.length < 3) await sleep(10);
console.log(heard);

for (const client of [house, late]) await client.endAsync();
await garden.endAsync(true);
await new Promise((resolve) => broker.close(resolve));
server.close(() => console.log('closed'));
