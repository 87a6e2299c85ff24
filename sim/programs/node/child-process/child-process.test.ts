import { expect, test } from 'vitest';
import type { Files } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

/** Cases run at once, because real processes start slowly. Their results are printed in order. */
const programOf = (cases: string): string => `
  import { exec, execFile, fork, spawn } from 'node:child_process';
  import cluster from 'node:cluster';
  import { once } from 'node:events';
  import fs from 'node:fs';
  import net from 'node:net';
  import { promisify } from 'node:util';
  const node = (code, options) => spawn(process.execPath, ['-e', code], options);
  const withChannel = (code, options) => node(code, { stdio: ['ignore', 'pipe', 'pipe', 'ipc'], ...options });
  const textOf = async (stream) => Buffer.concat(await stream.toArray()).toString();
  const next = async (child) => (await once(child, 'message'))[0];
  const stays = 'setInterval(() => {}, 1000);';
  const cases = {${cases}};
  const results = await Promise.all(Object.values(cases).map((one) => one().catch((error) => 'FAILED ' + error.stack)));
  Object.keys(cases).forEach((name, i) => console.log(name, results[i]));
  console.log('done');`;

async function expectSame(cases: string, files: Files = {}): Promise<void> {
  const lines = await expectSameAsNode({ 'program.mjs': programOf(cases), ...files });
  expect(lines.join('\n')).not.toContain('FAILED');
  expect(lines).toContain('done');
}

test('children start with their arguments, environment and folder, and end with their codes', () =>
  expectSame(
    `
    async order() {
      const child = fork('child.cjs', ['a b'], { silent: true, cwd: 'sub', env: { ONLY: '1' }, execArgv: ['-r', './first.cjs'] });
      const events = [];
      for (const name of ['spawn', 'message', 'disconnect', 'exit', 'close']) child.on(name, () => events.push(name));
      const [{ pid, ppid, ...rest }] = await Promise.all([next(child), once(child, 'close')]);
      // On a busy machine, the exit may overtake what comes through the channel.
      return [events[0], events.at(-1), events.toSorted(), pid === child.pid, pid !== process.pid, ppid === process.pid, rest, child.exitCode, child.connected];
    },
    async uncaught() {
      const child = node('setTimeout(() => { throw new RangeError("too far"); })');
      const [text, end] = await Promise.all([textOf(child.stderr), once(child, 'close')]);
      return [text.includes('RangeError: too far'), end];
    },
    async missingFile() {
      const error = await promisify(execFile)(process.execPath, ['none.js']).catch((error) => error);
      return [error.code, error.stderr.includes('Cannot find module')];
    },
    async missingFolder() {
      const child = spawn('node', ['-e', '1'], { cwd: 'none' });
      const events = [];
      for (const name of ['spawn', 'error', 'exit']) child.on(name, (error) => events.push([name, error?.message]));
      return [await new Promise((resolve) => child.on('close', resolve)), events, child.pid];
    },
    shell: () => promisify(exec)(\`WHO='a b' node -p "process.env.WHO + process.argv.slice(1)" $WORDS "$WORDS" ''\`, { env: { ...process.env, WORDS: 'x  y' } }),
    failing: () => promisify(exec)('node -e "console.error(path.sep); process.exit(259)"').catch(({ message, code }) => [message, code]),
    tooMuch: () => promisify(execFile)('node', ['-p', '"x".repeat(99)'], { maxBuffer: 5 }).catch(({ code, stdout }) => [code, stdout]),
    async thread() {
      const inner = 'require("worker_threads").parentPort.postMessage(process.pid)';
      const code = 'new worker_threads.Worker(process.argv[1], { eval: true }).on("message", (pid) => console.log(pid === process.pid))';
      return textOf(spawn('node', ['-e', code, inner]).stdout);
    },
    async grandchild() {
      return textOf(node('child_process.spawn(process.execPath, ["-p", "6 * 7"], { stdio: "inherit" }).unref()').stdout);
    },`,
    {
      'sub/first.cjs': 'globalThis.first = true;',
      'sub/child.cjs': `
        const { pid, ppid, argv, env } = process;
        const folder = require('path').basename(process.cwd());
        process.send({ pid, ppid, args: argv.slice(2), env: { ...env }, folder, first, isMain: require.main === module });
        process.exitCode = 4;`,
    },
  ));

test('signals end a child, unless it listens for them', () =>
  expectSame(`
    async killed() {
      const child = node(stays);
      const result = [process.kill(child.pid, 0), child.kill(), child.killed, await once(child, 'exit'), child.kill()];
      try { process.kill(child.pid, 0); } catch ({ code }) { result.push(code); }
      return result;
    },
    async handled() {
      const child = withChannel(stays + 'process.on("SIGINT", (...all) => process.send(all)); process.send(0)');
      await next(child);
      process.kill(child.pid, 'SIGINT');
      return [await next(child), child.kill(9), await once(child, 'close')];
    },
    itself: () => once(node('process.kill(process.pid, "SIGKILL"); process.exit(3)'), 'exit'),
    async toParent() {
      const signal = once(process, 'SIGUSR2');
      const child = node('process.kill(process.ppid, "SIGUSR2");' + stays);
      return [await signal, child.kill()];
    },
    timeout: () => once(node(stays, { timeout: 20, killSignal: 'SIGKILL' }), 'exit'),
    async aborted() {
      const [{ name, cause }] = await once(node(stays, { signal: AbortSignal.timeout(10) }), 'error');
      return [name, cause.name];
    },
    async group() {
      const inner = JSON.stringify(stays + 'console.log(1)');
      const child = node(\`child_process.spawn(process.execPath, ["-e", \${inner}], { stdio: "inherit" })\`, { detached: true });
      await once(child.stdout, 'data');
      process.kill(-child.pid);
      return once(child, 'close');
    },`));

test('pipes and channels carry data, and make fast writers wait', () =>
  expectSame(`
    async pressure() {
      const child = node('process.stdin.pipe(process.stdout)');
      const fits = child.stdin.write(Buffer.alloc(3_000_000, 'x'));
      const text = textOf(child.stdout);
      await once(child.stdin, 'drain');
      child.stdin.end('!');
      return [fits, (await text).length];
    },
    async brokenPipe() {
      const child = node('process.stdout.on("error", ({ code }) => console.error(code)); process.stdout.write("x")');
      child.stdout.destroy();
      return textOf(child.stderr);
    },
    async descriptors() {
      const code = 'fs.writeSync(1, "one"); const own = new net.Socket({ fd: 3 }); own.on("data", (data) => own.end(data + "!"))';
      const child = node(code, { stdio: ['ignore', 'pipe', 'ignore', 'pipe'] });
      child.stdio[3].write('three');
      return [child.stdin, child.stderr, await Promise.all([textOf(child.stdout), textOf(child.stdio[3])])];
    },
    async files() {
      fs.writeFileSync('in.txt', 'from a file');
      const [input, out] = [fs.openSync('in.txt', 'r'), fs.openSync('out.txt', 'w')];
      const child = node('console.log(fs.readFileSync(0, "utf8")); console.error("and more")', { stdio: [input, out, out] });
      for (const fd of [input, out]) fs.closeSync(fd);
      await once(child, 'exit');
      return JSON.stringify(fs.readFileSync('out.txt', 'utf8'));
    },
    async chained() {
      const reader = node('process.stdin.pipe(process.stdout)');
      await once(node('console.log("through")', { stdio: ['ignore', reader.stdin, 'ignore'] }), 'exit');
      reader.stdin.end();
      return textOf(reader.stdout);
    },
    async messages() {
      const value = { at: new Date(5), set: new Set([1]), bytes: Buffer.from('a'), none: undefined };
      return Promise.all(['json', 'advanced'].map(async (serialization) => {
        const child = withChannel('process.on("message", (message) => process.send(message))', { serialization });
        child.send(value);
        const small = await next(child);
        const fits = child.send('x'.repeat(1_000_000));
        const { length } = await next(child);
        child.disconnect();
        const late = await new Promise((resolve) => child.send(1, resolve));
        return [small, fits, length, late.code, await once(child, 'exit')];
      }));
    },`));

test('processes of a host share its sockets and files', () =>
  expectSame(
    `
    async unixSocket() {
      const child = withChannel('net.createServer((socket) => socket.end("hello")).listen("own.sock", () => process.send(0))');
      await next(child);
      const text = await textOf(net.connect('own.sock'));
      child.kill('SIGKILL');
      await once(child, 'exit');
      return [text, (await once(net.connect('own.sock'), 'error'))[0].code, fs.existsSync('own.sock')];
    },
    async watch() {
      fs.mkdirSync('watched');
      const watcher = fs.watch('watched');
      node('fs.mkdirSync("watched/new")');
      const change = await once(watcher, 'change');
      watcher.close();
      return change;
    },
    async sentSocket() {
      const child = withChannel('process.once("message", (_, socket) => socket.on("data", (data) => socket.end(data + " answered")))');
      const server = net.createServer({ pauseOnConnect: true }, (socket) => child.send('socket', socket)).listen(0, '127.0.0.1');
      await once(server, 'listening');
      const client = net.connect(server.address().port, '127.0.0.1');
      client.write('asked');
      const text = await textOf(client);
      server.close();
      return text;
    },
    async workers() {
      cluster.setupPrimary({ exec: 'worker.cjs', silent: true });
      const taken = net.createServer().listen(0, '127.0.0.1');
      await once(taken, 'listening');
      const refused = await next(cluster.fork({ AT: taken.address().port }));
      taken.close();
      const worker = cluster.fork({ AT: 'cluster.sock' });
      await once(worker, 'listening');
      const answer = await textOf(net.connect('cluster.sock'));
      await promisify(cluster.disconnect)();
      return [refused, answer];
    },`,
    {
      'worker.cjs': `
        const { worker } = require('cluster');
        const { AT } = process.env;
        require('net')
          .createServer((socket) => socket.end('worker ' + worker.id))
          .on('error', ({ code }) => process.send(code))
          .listen(AT.endsWith('.sock') ? AT : { port: Number(AT), host: '127.0.0.1' });`,
    },
  ));

test('a child may exit or throw in its listener for errors, and its parent goes on', () =>
  expectSame(`
    async ends() {
      const exits = '() => process.exit(4)';
      const throws = '(error) => { throw error; }';
      const cases = [
        ['uncaughtException', exits, 'throw new Error()'],
        ['uncaughtException', exits, 'process.nextTick(() => { throw new Error(); })'],
        ['uncaughtException', throws, 'setTimeout(() => { throw new Error(); })'],
        ['unhandledRejection', exits, 'Promise.reject(new Error())'],
        ['unhandledRejection', throws, 'Promise.reject(new Error())'],
      ];
      return Promise.all(cases.map(async ([name, listener, code]) => {
        const child = node(\`process.on('exit', console.log).on('\${name}', \${listener}); \${code}\`);
        return Promise.all([textOf(child.stdout), once(child, 'close')]);
      }));
    },`));

test('the code around process.exit reaches no other process', () =>
  expectSame(
    `
    async signal() {
      let signals = 0;
      process.on('SIGUSR2', () => (signals += 1));
      await once(node('try { process.exit(); } finally { process.kill(process.ppid, "SIGUSR2"); }'), 'close');
      return signals;
    },
    async message() {
      const messages = [];
      await once(fork('job.mjs').on('message', (message) => messages.push(message)), 'close');
      return messages;
    },
    async file() {
      await once(node('fs.writeFileSync("lock", ""); try { process.exit(); } finally { fs.unlinkSync("lock"); }'), 'close');
      const isLeft = fs.existsSync('lock');
      fs.rmSync('lock', { force: true });
      return isLeft;
    },`,
    {
      'job.mjs': `
        import { Worker } from 'node:worker_threads';
        new Worker('setInterval(() => {}, 1000)', { eval: true });
        process.on('exit', () => process.send('exit'));
        try {
          await null;
          process.exit(0);
        } catch {
          process.send('failed');
        }`,
    },
  ));

test('a child gets the umask of its parent, and its end raises SIGCHLD', () =>
  expectSame(`
    async both() {
      process.umask(0o77);
      const timer = setInterval(() => {}, 1000);
      const child = node('console.log(process.umask())');
      const results = await Promise.all([textOf(child.stdout), once(process, 'SIGCHLD')]);
      clearInterval(timer);
      return results;
    },`));
