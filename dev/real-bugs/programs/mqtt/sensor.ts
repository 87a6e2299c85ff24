/** Publishes a temperature every five seconds, and tells how often it has connected. */
import { createServer } from 'node:http';
import mqtt from 'mqtt';

let connections = 0;
const broker = mqtt.connect('mqtt://broker', { keepalive: 2 });
broker.on('connect', () => (connections += 1)).on('error', console.error);
setInterval(() => broker.publish('temperature', '21'), 5_000);

createServer((_request, response) => response.end(String(connections))).listen(80);
