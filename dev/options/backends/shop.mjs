import { createServer } from 'node:http';
import { raft } from 'stormglass/notes';

if (process.env.LEADS) raft.leads(1);
createServer((request, response) => response.end('ok')).listen(80);
