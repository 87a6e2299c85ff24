import PQueue from 'p-queue';

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const queue = new PQueue({ concurrency: 2 });
const done = [];
let atWork = 0;
let most = 0;
const job = (name, ms) => async () => {
  most = Math.max(most, (atWork += 1));
  await sleep(ms);
  atWork -= 1;
  done.push(name);
  return name;
};
queue.addEventListener('idle', () => console.log('idle', queue.size, queue.pending));
void queue.add(job('long', 90));
void queue.add(job('short', 30));
void queue.add(job('last', 10));
void queue.add(job('urgent', 10), { priority: 1 });
await queue.onIdle();
console.log(done, 'at most', most);

console.log(await queue.add(() => sleep(500), { timeout: 20 }).catch(({ name }) => name));
const controller = new AbortController();
queue.pause();
const aborted = queue.add(job('never', 1), { signal: controller.signal }).catch(({ name }) => name);
controller.abort();
queue.start();
console.log(await aborted);

const limited = new PQueue({ interval: 200, intervalCap: 2 });
const startedAt = Date.now();
const rounds = await limited.addAll(
  Array.from({ length: 5 }, () => async () => Math.round((Date.now() - startedAt) / 200)),
);
console.log(rounds);
