import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pino from 'pino';

const folder = mkdtempSync(join(tmpdir(), 'pino-'));
const options = { base: null, timestamp: false };

const destination = pino.destination({ dest: join(folder, 'logs/now.log'), mkdir: true, sync: false });
const log = pino(options, destination);
log.info('started');
log.child({ order: 7 }).warn({ cups: 2 }, 'sold %s', 'tea');
log.error(new TypeError('no sugar').message);
destination.on('close', () => {
  console.log(readFileSync(join(folder, 'logs/now.log'), 'utf8').trim());
  const atOnce = pino(options, pino.destination({ dest: join(folder, 'at-once.log'), sync: true }));
  atOnce.info('written before the next line runs');
  console.log(readFileSync(join(folder, 'at-once.log'), 'utf8').trim());
  rmSync(folder, { recursive: true });
});
destination.end();
