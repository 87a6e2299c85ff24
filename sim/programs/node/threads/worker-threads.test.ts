/** Threads, their channels and shared memory. Each program has many cases, because Node starts slowly. */
import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

const start = `
  import { once } from 'node:events';
  import { setTimeout as sleep } from 'node:timers/promises';
  import * as threads from 'node:worker_threads';
  const { Worker, receiveMessageOnPort } = threads;
  const run = (code, options) => new Worker(
    'const threads = require("node:worker_threads"); const { parentPort, workerData } = threads;' + code,
    { eval: true, ...options },
  );
  const eventsOf = (worker) => new Promise((resolve) => {
    const events = [];
    worker.on('message', (value) => events.push(value));
    worker.on('error', (error) => events.push([error instanceof RangeError, error.code, error.message?.slice(0, 18)]));
    worker.on('exit', (code) => resolve(JSON.stringify([...events, code])));
  });
  const shared = () => new Int32Array(new SharedArrayBuffer(16));
  const thrown = (work) => { try { work(); } catch (error) { return error.name; } };
  const code = (work) => { try { work(); } catch (error) { return error.code; } };`;

const pino = `
  import pino from 'pino';
  const log = pino({ transport: { target: 'pino-pretty', options: { colorize: false, ignore: 'time,pid,hostname' } } });`;

test('a thread starts, gets its options, and ends in each way', () =>
  expectSameAsNode({
    'module.mjs': `
      import { parentPort, workerData, threadId, isMainThread, getEnvironmentData, resourceLimits } from 'node:worker_threads';
      await null;
      parentPort.postMessage([workerData.map.get(1), threadId, isMainThread, getEnvironmentData('colour'), process.argv.slice(2)]);
      parentPort.postMessage([process.pid === workerData.pid, process.cwd() === workerData.cwd, process.env.ONLY, process.env.PATH]);
      parentPort.postMessage([resourceLimits.stackSizeMb, globalThis.preloaded]);`,
    'script.js': `require('worker_threads').parentPort.postMessage(require.main === module);`,
    'preload.cjs': `globalThis.preloaded = true;`,
    'program.mjs': `${start}
      threads.setEnvironmentData('colour', 'red');
      const first = new Worker(new URL('./module.mjs', import.meta.url), {
        workerData: { map: new Map([[1, 'one']]), pid: process.pid, cwd: process.cwd() },
        argv: ['a', 2], env: { ONLY: 1 }, execArgv: ['--require', './preload.cjs'], resourceLimits: { stackSizeMb: 2 },
      });
      first.on('online', () => console.log('online', first.threadId, threads.threadId, threads.isMainThread));
      console.log(await eventsOf(first), first.threadId, await first.terminate());
      const all = [
        new Worker('./script.js'),
        new Worker('./none.js'),
        run('process.on("exit", (code) => parentPort.postMessage(code)); process.exit(7); parentPort.postMessage("late")'),
        run('process.exitCode = 2'),
        run('setTimeout(() => { throw Object.assign(new RangeError("too far"), { code: "FAR" }); }, 1)'),
        run('Promise.reject(new Error("rejected"))'),
        run('process.chdir("/")'),
        run('process.on("uncaughtException", (error) => parentPort.postMessage(error.message)); throw new Error("caught")'),
        run('new threads.Worker("process.exit(4)", { eval: true }).on("exit", (code) => parentPort.postMessage(code))'),
        run('process.env.OWN = "1"'),
        run('process.env.BOTH = "1"', { env: threads.SHARE_ENV }),
      ];
      for (const events of await Promise.all(all.map(eventsOf))) console.log(events);
      console.log(process.env.OWN, process.env.BOTH);
      console.log([() => new Worker('script.js'), () => new Worker(1), () => run('', { env: 1 }), () => run('', { argv: 1 })].map(code).join());

      const upper = run('process.stdin.on("data", (text) => console.log(String(text).toUpperCase())); console.error("e")', { stdin: true, stdout: true, stderr: true });
      upper.stdin.end('quiet');
      console.log((await Promise.all([upper.stdout.toArray(), upper.stderr.toArray()])).map((chunks) => chunks.join('').trim()));
      await once(run('console.log("through the parent")'), 'exit');

      const busy = run('parentPort.postMessage("busy"); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000); parentPort.postMessage("late")');
      const events = eventsOf(busy);
      await once(busy, 'message');
      console.log(await busy.terminate(), await events);

      run('setInterval(() => {}, 5)').unref();
      process.on('exit', (code) => console.log('exit', code));`,
  }));

test('ports carry copies, move between threads, and keep a program running', () =>
  expectSameAsNode({
    'program.mjs': `${start}
      const { port1, port2 } = new MessageChannel();
      console.log(port1 instanceof MessagePort, port1 instanceof EventTarget, MessagePort === threads.MessagePort, port1.hasRef());
      const circle = { date: new Date(0), set: new Set([1n]), bytes: Buffer.from('a') };
      circle.self = circle;
      port1.postMessage(circle);
      circle.date = null;
      console.log(receiveMessageOnPort(port2), receiveMessageOnPort(port2));
      const [moved, kept] = [new ArrayBuffer(8), new ArrayBuffer(8)];
      threads.markAsUntransferable(kept);
      port1.postMessage(moved, { transfer: [moved] });
      thrown(() => port1.postMessage(1, [kept]));
      console.log(moved.byteLength, kept.byteLength, receiveMessageOnPort(port2).message.byteLength);
      receiveMessageOnPort(port2);
      console.log(thrown(() => port1.postMessage(() => {})), thrown(() => port1.postMessage(1, [port1])), thrown(() => new MessagePort()));
      console.log(thrown(() => port1.postMessage(port2)) !== undefined, code(() => receiveMessageOnPort({})));

      port1.postMessage('before a listener');
      await sleep(5);
      port2.on('message', (value) => console.log('on', value));
      port2.addEventListener('message', ({ type, data, ports }) => console.log('listener', type, data, ports.length));
      port2.onmessage = ({ data }) => console.log('handler', data);
      console.log(port2.hasRef());
      port1.postMessage('before the end');
      port1.close();
      await once(port2, 'close');

      const line = new MessageChannel();
      line.port1.postMessage('waits in the port');
      const echo = run('parentPort.once("message", ({ deep: [map] }) => map.get("port").on("message", (text) => map.get("port").postMessage(text + "!")))');
      const ended = once(echo, 'exit');
      echo.postMessage({ deep: [new Map([['port', line.port2]])] }, [line.port2]);
      console.log(await once(line.port1, 'message'));
      line.port1.close();
      console.log(await ended);

      const last = new MessageChannel();
      run('workerData.postMessage("last words")', { workerData: last.port2, transferList: [last.port2] });
      last.port1.on('message', console.log);
      await once(last.port1, 'close');

      const news = new BroadcastChannel('news');
      const other = new BroadcastChannel('other').unref();
      other.onmessage = () => console.log('never');
      run('const own = new BroadcastChannel("news"); own.onmessage = ({ data }) => { own.postMessage(data + 1); own.close(); }; own.postMessage(0)');
      news.onmessage = ({ data }) => {
        console.log(news.name, data);
        if (data === 0) return news.postMessage(41);
        news.close();
        console.log(thrown(() => news.postMessage(1)));
      };`,
  }));

test('threads wait for each other on shared memory', () =>
  expectSameAsNode({
    'sets.mjs': `
      import { workerData } from 'node:worker_threads';
      setTimeout(() => { Atomics.store(workerData, 1, 5); Atomics.notify(workerData, 1); }, 20);`,
    'program.mjs': `${start}
      const atTop = shared();
      new Worker('./sets.mjs', { workerData: atTop });
      const order = [];
      process.nextTick(() => order.push('tick'));
      Promise.resolve().then(() => order.push('promise'));
      Atomics.wait(atTop, 1, 0);
      console.log(atTop[1], order.length, Atomics.wait(atTop, 1, 0), Atomics.wait(atTop, 0, 0, 5), Atomics.notify(atTop, 0));
      console.log(thrown(() => Atomics.wait(new Int32Array(4), 0, 0, 1)), thrown(() => Atomics.wait(atTop, 9, 0, 1)));

      // Outside of promises, it can wait for a thread that needs promises and files.
      const answer = await new Promise((resolve) => setImmediate(() => {
        const [values, { port1, port2 }] = [shared(), new MessageChannel()];
        reader.postMessage({ values, port2 }, [port2]);
        process.nextTick(() => order.push('later tick'));
        Atomics.wait(values, 0, 0);
        resolve([order.length, receiveMessageOnPort(port1).message]);
      }) && (globalThis.reader = run(\`parentPort.once('message', async ({ values, port2 }) => {
        port2.postMessage((await require('fs/promises').readFile('sets.mjs', 'utf8')).includes('notify'));
        Atomics.store(values, 0, 1);
        Atomics.notify(values, 0);
      })\`)));
      console.log(answer, order.length);

      const asked = shared();
      const asker = run('parentPort.postMessage("ask"); Atomics.wait(workerData, 0, 0); process.exitCode = workerData[0]', { workerData: asked });
      asker.on('message', async () => { await sleep(10); Atomics.store(asked, 0, 9); Atomics.notify(asked, 0); });
      console.log(await once(asker, 'exit'));

      const polled = shared();
      new Worker('./sets.mjs', { workerData: polled });
      while (Atomics.load(polled, 1) === 0);
      console.log(polled[1]);

      const later = shared();
      const running = setInterval(() => {}, 1_000);
      const waits = [Atomics.waitAsync(later, 1, 0), Atomics.waitAsync(later, 2, 0, 10), Atomics.waitAsync(later, 1, 1), Atomics.waitAsync(later, 1, 0, 0)];
      new Worker('./sets.mjs', { workerData: later });
      console.log(waits.map(({ async }) => async), await waits[0].value, await Promise.all(waits.map(({ value }) => value)));
      const two = [0, 1].map(() => Atomics.waitAsync(later, 3, 0, 50).value.then((outcome) => outcome + '!'));
      console.log(Atomics.notify(new Int32Array(later.buffer, 12), 0, 1), await Promise.all(two));
      clearInterval(running);

      const blocked = run('parentPort.postMessage(1); Atomics.wait(workerData, 0, 0)', { workerData: shared() });
      blocked.on('message', () => blocked.terminate());
      console.log(await once(blocked, 'exit'));`,
  }));

test('the lines of pino arrive if the program exits before its transport has started', () =>
  expectSameAsNode({
    'program.mjs': `${pino}
      log.info('only line');
      process.exit(0);`,
  }));

test('the lines of pino arrive at the natural end, also with transports that need promises and the disk', () =>
  expectSameAsNode({
    'upper.mjs': `
      import { writeSync } from 'node:fs';
      import build from 'pino-abstract-transport';
      export default () => build(async (lines) => { for await (const { msg } of lines) writeSync(1, msg.toUpperCase() + '\\n'); });`,
    'program.mjs': `
      import pino from 'pino';
      const file = { target: 'pino/file', options: { destination: 'lines.log' } };
      const log = pino({ transport: { targets: [{ target: './upper.mjs' }, file] } });
      log.info('first');
      setTimeout(() => log.info('last'), 300);`,
  }));

test('functions that are not simulated are refused by name', async () => {
  const text = `
    try { require('worker_threads').moveMessagePortToContext(); } catch (error) { console.log(error.message); }
    setInterval(() => {}, 1000);`;
  expect((await runProgram(text, { file: 'program.cjs', mayFail: true })).lines).toEqual([
    'GUEST_UNSUPPORTED: node:worker_threads.moveMessagePortToContext cannot be simulated. Send messages through a MessagePort. The call is at /app/program.cjs:2.',
  ]);
});
