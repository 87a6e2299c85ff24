import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import lockfile from 'proper-lockfile';

const [role, given] = process.argv.slice(2);
const retries = { retries: 500, minTimeout: 5, maxTimeout: 20 };

if (role === 'count') {
  for (let i = 0; i < 5; i += 1) {
    const release = await lockfile.lock(given, { retries });
    const count = Number(await readFile(given, 'utf8'));
    await sleep(5);
    await writeFile(given, String(count + 1));
    await release();
  }
} else if (role === 'hold') {
  await lockfile.lock(given);
  setInterval(() => {}, 1000);
  process.send('locked');
} else {
  const folder = await mkdtemp(join(tmpdir(), 'lock-'));
  const file = join(folder, 'counter');
  await writeFile(file, '0');
  const start = (what) => fork(process.argv[1], [what, file]);
  console.log(await Promise.all([once(start('count'), 'exit'), once(start('count'), 'exit')]));
  console.log(await readFile(file, 'utf8'));

  // The package removes its lock after SIGTERM. After SIGKILL it cannot.
  for (const signal of ['SIGTERM', 'SIGKILL']) {
    const holder = start('hold');
    await once(holder, 'message');
    console.log(await lockfile.lock(file).catch(({ code }) => code));
    holder.kill(signal);
    console.log(await once(holder, 'exit'), await lockfile.check(file));
  }
  await rm(folder, { recursive: true });
}
