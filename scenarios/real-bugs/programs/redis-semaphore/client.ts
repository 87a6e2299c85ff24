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
  const rows: string[] = await redis.lrange('rows', 0, -1);
  const files = [...new Set(rows)];
  for (const [index, file] of files.slice(0, -1).entries()) {
    const next = files[index + 1]!;
    const late = rows.slice(rows.indexOf(next)).filter((row) => row === file).length;
    assert(late <= 10, `import ${file} wrote ${late} more rows after import ${next} had taken the lock`);
  }
  await redis.quit();
}
