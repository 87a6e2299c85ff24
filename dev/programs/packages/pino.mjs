import { Writable } from 'node:stream';
import pino from 'pino';

const log = pino({
  level: 'debug',
  base: { service: 'shop' },
  timestamp: false,
  redact: ['card.number'],
  serializers: { error: pino.stdSerializers.errWithCause },
  formatters: { level: (label) => ({ level: label }) },
  mixin: () => ({ mixed: true }),
});
log.info({ card: { number: '4111', owner: 'ann' } }, 'paid %d of %s', 3, 'tea');
log.trace('not shown');
const child = log.child({ request: 7 }, { level: 'warn' });
child.info('not shown');
child.warn('slow');
try {
  JSON.parse('');
} catch (error) {
  child.error({ name: error.name, message: error.message }, 'bad input');
}
log.level = 'silent';
log.fatal('not shown');
// It writes to its own file descriptor, and the console does not wait for it.
await new Promise((resolve) => setTimeout(resolve, 100));

const lines = [];
const into = new Writable({ write: (chunk, _encoding, done) => done(void lines.push(JSON.parse(chunk))) });
const both = pino({ level: 'debug' }, pino.multistream([{ stream: into }, { level: 'error', stream: into }]));
both.info('once');
both.error(new TypeError('twice'));
console.log(lines.map(({ level, msg, err }) => [level, msg, err?.type]));
console.log(lines.every(({ time, pid }) => Math.abs(time - Date.now()) < 1_000 && pid === process.pid));
