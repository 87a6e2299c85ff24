/** The program of a mail server. It takes every mail, delivers none, and lists them over HTTP. */
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import process from 'node:process';
import { buffer } from 'node:stream/consumers';
import type PostalMime from 'postal-mime';
import type * as Smtp from 'smtp-server';
import { savedList } from '../saved-list.ts';
import { simulator } from '../simulator.ts';
import type { Mail } from './mail.ts';

const { SMTP_PORTS = '', SMTP_SERVER = '', MAIL_PARSER = '' } = process.env;
const { SMTPServer } = createRequire(SMTP_SERVER)(SMTP_SERVER) as typeof Smtp;
const TLS_HANDSHAKE = 0x16;
const ORIGIN = 'http://mail';
const mails: Mail[] = [];

simulator()?.showData(() => mails.map(({ to, subject }) => `${to.join(', ')}: ${subject}`));
simulator()?.offerStore(
  savedList(mails, ({ to, subject, text, html }) => ({
    place: 'mails',
    after: { to, subject, text: text || html },
  })),
);

for (const port of SMTP_PORTS.split(' ')) {
  const server = new SMTPServer({
    authOptional: true,
    // Mailers then skip their login. With AUTH, nodemailer refuses an empty password.
    disabledCommands: ['AUTH', 'STARTTLS'],
    disableReverseLookup: true,
    onData(stream, { envelope }, done) {
      const from = envelope.mailFrom === false ? '' : envelope.mailFrom.address;
      const to = envelope.rcptTo.map(({ address }) => address);
      buffer(stream)
        .then((bytes) => keep(from, to, bytes))
        .then(() => done(), done);
    },
  });
  // A listener that came before the server's own would take data away from it.
  server.server.on('connection', (socket: Socket) => socket.once('resume', () => socket.on('data', noteTls)));
  // The package listens for errors only a moment after it has accepted a connection.
  server.server.on('connection', (socket: Socket) => socket.on('error', () => {}));
  // Faults break its connections.
  server.on('error', () => {}).listen(Number(port));
}

createServer(({ url = '/' }, response) => {
  if (!URL.canParse(url, ORIGIN)) return void response.writeHead(400).end('Ask for /messages.');
  const { pathname, searchParams } = new URL(url, ORIGIN);
  const to = searchParams.get('to');
  if (pathname !== '/messages') return void response.writeHead(404).end('Ask for /messages.');
  const wanted = mails.filter((mail) => to === null || mail.to.includes(to));
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(wanted));
}).listen(80);

/** A client begins TLS with a command, or at once. */
function noteTls(data: Buffer): void {
  if (data[0] === TLS_HANDSHAKE || /^STARTTLS\r\n$/i.test(data.toString('latin1', 0, 11)))
    simulator()?.noteRefusal(
      'TLS is not simulated for SMTP',
      'Turn off secure and requireTLS in the mailer.',
    );
}

async function keep(from: string, to: readonly string[], bytes: Uint8Array): Promise<void> {
  const parser = createRequire(MAIL_PARSER)(MAIL_PARSER) as typeof PostalMime;
  const { subject = '', text = '', html = '', headers, attachments } = await parser.parse(bytes);
  mails.push({
    from,
    to,
    subject,
    text,
    html,
    headers: Object.fromEntries(headers.map(({ key, value }) => [key, value])),
    attachments: attachments.map(({ filename }) => filename ?? ''),
  });
  // eslint-disable-next-line no-console
  console.log(`mail to ${to.join(', ')}: ${subject}`);
}
