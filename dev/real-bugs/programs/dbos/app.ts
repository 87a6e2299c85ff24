/** Puts a workflow into a queue for each request. It has a step, a child, messages, an event and a stream. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { DBOS } from '@dbos-inc/dbos-sdk';
import { record } from 'stormglass/notes';

async function sendTwo(job: string): Promise<void> {
  await DBOS.send(job, 'one');
  await DBOS.send(job, 'two');
}
const child = DBOS.registerWorkflow(sendTwo, { name: 'child' });

async function work(job: string): Promise<void> {
  await DBOS.runStep(() => sleep(Math.random() * 100), { name: 'first' });
  const handle = await DBOS.startWorkflow(child)(job);
  await DBOS.recv(undefined, { timeoutSeconds: 600 });
  await DBOS.recv(undefined, { timeoutSeconds: 600 });
  await DBOS.setEvent('stage', 'got');
  await DBOS.writeStream('out', job);
  await handle.getResult();
  record('done', { job });
}
const parent = DBOS.registerWorkflow(work, { name: 'parent' });

DBOS.setConfig({
  name: 'app',
  systemDatabaseUrl: 'postgresql://postgres:x@db/postgres',
  executorID: process.env.ID,
  applicationVersion: '1',
  systemDatabasePoolSize: 6,
  runAdminServer: false,
  enableOTLP: false,
  logLevel: 'warn',
});
await DBOS.launch();
await DBOS.registerQueue('q', { globalConcurrency: 4, minPollingIntervalMs: 500 });

createServer(async (request, response) => {
  const job = request.url!.slice(1);
  try {
    await DBOS.startWorkflow(parent, { workflowID: job, queueName: 'q' })(job);
    response.end();
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}).listen(80);
