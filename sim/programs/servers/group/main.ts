/** The program of a replica of `group()`. It only takes connections: the replica runs in the simulator. */
import { createServer } from 'node:net';
import { simulator } from '../simulator.ts';
import type { ReplicaHost } from './replica-host.ts';

const { host, tracer } = simulator()!;
const connections = (host as ReplicaHost).connectTo(tracer);

createServer({ noDelay: true }, (socket) => connections.serve(socket)).listen(connections.port);
