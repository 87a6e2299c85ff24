import { createHash, randomUUID } from 'node:crypto';
import { protocols } from './proxy.mjs';
import { open } from './query.mjs';
import { scram } from './scram.mjs';

protocols.postgres.query = async (url, sql) => {
  const { socket, user, password, name, next } = open(url, protocols.postgres);
  const sized = (text, more) => Buffer.from(Int32Array.of(Buffer.byteLength(text) + more).buffer).reverse();
  const write = (type, text) => [type, sized(text, 4), text].forEach((part) => socket.write(part));
  const md5 = (text, salt) => createHash('md5').update(text).update(salt).digest('hex');
  const [hello, rows] = [`n=,r=${randomUUID()}`, []];
  write('', `\0\x03\0\0user\0${user}\0database\0${name || user}\0\0`);
  for (let message; !/^C.{4}SELECT/s.test((message = await next()));) {
    // A number is a step of the login.
    const step = message.toString('latin1', 0, 1).replace('R', message[8]);
    if (step === '3') write('p', `${password}\0`);
    if (step === '5') write('p', `md5${md5(md5(password, user), message.subarray(9))}\0`);
    if (step === '10') write('p', `SCRAM-SHA-256\0${sized(hello, 3)}n,,${hello}`);
    if (step === '11') write('p', scram(password, hello, message.toString('utf8', 9)));
    if (step === '0') write('Q', `${sql}\0`);
    if (step === 'D') rows.push(message.toString('utf8', 11));
    if (step === 'E') throw new Error(`${sql}: ${/\0M([^\0]*)/.exec(message)[1]}`);
  }
  socket.destroy();
  return rows;
};
