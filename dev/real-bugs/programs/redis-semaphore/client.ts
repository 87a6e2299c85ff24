import assert from 'node:assert';
import { Redis } from 'ioredis';
import { get } from '../common/get.ts';

export function importFile({
  replica,
  file,
  rows,
}: {
  replica: number;
  file: string;
  rows: number;
}): Promise<string> {
  return get(`http://importer-${replica}/${file}/${rows}`);
}

/** A lock with a timeout cannot prevent every overlap. But its owner must learn of the loss at the next refresh, so within ten rows. */
export async function overtakenImportsStop(): Promise<void> {
  const redis = new Redis('redis://redis');
  const log: string[] = await redis.lrange('log', 0, -1);
  const files = [...new Set(log)].filter((entry) => !entry.endsWith('waits'));
  for (const file of files) {
    // An import that began to wait after this one's first row has certainly got the lock later.
    const next = files.find((other) => log.indexOf(`${other} waits`) > log.indexOf(file));
    if (next === undefined) continue;
    const late = log.slice(log.indexOf(next)).filter((entry) => entry === file).length;
    assert(late <= 10, `import ${file} wrote ${late} more rows after import ${next} had taken the lock`);
  }
  await redis.quit();
}
