import { $, execa, execaNode } from 'execa';

const node = (code, options) => execa(process.execPath, ['-e', code], options);
const upper = 'process.stdin.on("data", (data) => process.stdout.write(String(data).toUpperCase()))';
const forever = 'console.log("ready"); setInterval(() => {}, 1000)';

const { stdout, stderr, exitCode } = await node('console.log("out"); console.error("err")');
console.log({ stdout, stderr, exitCode });
console.log((await node(upper, { input: 'quiet' })).stdout);
console.log((await $({ env: { WHO: 'ann' } })`node -p ${'process.env.WHO'}`).stdout);
console.log((await node('console.log("piped")').pipe(node(upper))).stdout);
for await (const line of node('console.log("one\\ntwo")')) console.log(line);

const failed = await node('console.error("bad"); process.exit(2)').catch((error) => error);
console.log(failed.name, failed.exitCode, failed.stderr, failed.shortMessage.split(':')[0]);

const late = await node(forever, { timeout: 100, reject: false });
console.log(late.timedOut, late.signal, late.isTerminated);

const controller = new AbortController();
const stubborn = node(`process.on("SIGTERM", () => {}); ${forever}`, {
  cancelSignal: controller.signal,
  forceKillAfterDelay: 50,
  reject: false,
});
stubborn.stdout.once('data', () => controller.abort());
const { isCanceled, isForcefullyTerminated, signal } = await stubborn;
console.log(isCanceled, isForcefullyTerminated, signal);

const tool = execaNode(new URL('children/tool.mjs', import.meta.url));
await tool.sendMessage({ numbers: [1, 2, 3] });
console.log(await tool.getOneMessage(), (await tool).exitCode);
