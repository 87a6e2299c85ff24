import { setTimeout as sleep } from 'node:timers/promises';
import pino from 'pino';

const options = { colorize: false, ignore: 'time,pid,hostname' };
const log = pino({ transport: { target: 'pino-pretty', options } });

log.info('before the thread has started');
await sleep(300);
log.child({ request: 7 }).warn({ order: { id: 1 } }, 'slow');
await sleep(50);
// It blocks until the thread has the line.
log.fatal('out of tea');
log.info('the last line');
process.exit(0);
