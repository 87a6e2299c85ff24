import cluster from 'node:cluster';
import { once } from 'node:events';
import { createServer, get } from 'node:http';

if (cluster.isPrimary) {
  const ask = async (port) => {
    const [response] = await once(get({ host: '127.0.0.1', port, agent: false }), 'response');
    return (await response.toArray()).join('');
  };
  const start = async (name) => {
    const worker = cluster.fork({ NAME: name });
    const events = [];
    for (const event of ['online', 'listening', 'disconnect', 'exit'])
      worker.on(event, () => events.push(event));
    const [{ port }] = await once(worker, 'listening');
    const ended = Promise.all([once(worker, 'exit'), once(worker, 'disconnect')]);
    return { worker, port, events, ended };
  };
  const askAll = async (port) => {
    const answers = new Set();
    for (let i = 0; i < 6; i += 1) answers.add(await ask(port));
    console.log([...answers].sort());
  };

  const ann = await start('ann');
  const bob = await start('bob');
  console.log(ann.port === bob.port, Object.keys(cluster.workers), ann.events);
  await askAll(ann.port);

  bob.worker.send({ add: [2, 3] });
  const [from, message] = await once(cluster, 'message');
  console.log(from.id, message);

  ann.worker.kill('SIGKILL');
  console.log((await ann.ended)[0], ann.worker.exitedAfterDisconnect, ann.worker.isDead());
  const eve = await start('eve');
  await askAll(eve.port);

  bob.worker.disconnect();
  console.log((await bob.ended)[0], bob.worker.exitedAfterDisconnect, bob.events);
  await askAll(eve.port);

  cluster.disconnect();
  await eve.ended;
  console.log(await ask(eve.port).catch(({ code }) => code), Object.keys(cluster.workers));
} else {
  const { id } = cluster.worker;
  createServer(({ socket }, response) => {
    response.end(`${process.env.NAME} ${id} for ${socket.remoteAddress}`);
  }).listen(0, '127.0.0.1');
  process.on('message', ({ add: [a, b] }) => process.send({ sum: a + b }));
}
