/** Takes jobs for the workers, behind a balancer. It reports the rendered ones as server-sent events. */
import { createServer } from 'node:http';
import { connect } from './renders-redis.mjs';
import { drainOnSigterm } from './serve.mjs';

const SUBMIT = `
  if redis.call('sadd', KEYS[1], ARGV[1]) == 1 then redis.call('xadd', KEYS[2], '*', 'job', ARGV[1]) end`;

const [redis, blocking] = await Promise.all([connect(), connect()]);
/** The open streams of events, each with the id of the last event that it has got. */
const readers = new Map();

const server = createServer({ keepAliveTimeout: 65_000 }, async ({ method, url, headers }, response) => {
  if (method === 'POST') {
    await redis('EVAL', SUBMIT, 2, 'submitted', 'jobs', url.slice('/jobs/'.length));
    return response.writeHead(202).end('true');
  }
  response.writeHead(200, { 'content-type': 'text/event-stream' }).write(': open\n\n');
  readers.set(response, headers['last-event-id'] ?? '0-0');
  response.on('close', () => readers.delete(response));
  if (!server.listening) endStreams();
}).listen(80);

/** The readers connect to the other replica. */
function endStreams() {
  for (const response of readers.keys()) response.end();
  readers.clear();
}
process.once('SIGTERM', endStreams);
drainOnSigterm(server);

async function sendNews([response, last]) {
  const events = await redis('XRANGE', 'rendered', `(${last}`, '+');
  if (!readers.has(response)) return;
  readers.set(response, events.at(-1)?.[0] ?? last);
  // The comment tells the reader that the stream is alive.
  response.write(events.map(([id, [, job]]) => `id: ${id}\ndata: ${job}\n\n`).join('') || ': alive\n\n');
}

for (let newest = '0-0'; ;) {
  const read = await blocking('XREAD', 'BLOCK', 3_000, 'STREAMS', 'rendered', newest);
  newest = read?.rendered.at(-1)[0] ?? newest;
  await Promise.all([...readers].map(sendNews));
}
