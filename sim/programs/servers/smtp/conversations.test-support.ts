import { createRequire } from 'node:module';
import { httpConversations } from '../http-conversations.test-support.ts';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';

const envelope = ['MAIL FROM:<a@shop.test> BODY=8BITMIME', 'RCPT TO:<b@shop.test>', 'DATA'];
const parts = [
  'Subject: =?utf-8?B?4oKs?=\r\nContent-Type: multipart/mixed; boundary=b\r\n',
  '--b\r\nContent-Type: text/html; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n4oKs\r\n--b--',
];
const sessions = [
  ['EHLO client', ...envelope, 'Subject: Hello\r\n\r\n..text', '.', 'QUIT'],
  ['HELO client', 'AUTH PLAIN AGEAYg==', 'RSET', ...envelope, ...parts, '.', 'NOOP', 'VRFY b', 'QUIT'],
];

export function subject(): Subject {
  const require = createRequire(import.meta.url);
  const env = {
    SMTP_PORTS: '25',
    SMTP_SERVER: require.resolve('smtp-server'),
    MAIL_PARSER: require.resolve('postal-mime'),
  };
  // The empty message waits for the server's greeting.
  const mails = sessions.map((lines) => ({
    port: 25,
    messages: ['', ...lines.map((line) => `${line}\r\n`)],
    answer: 'queued',
  }));
  // They count three times, to get as many visits as the mailbox.
  const conversations = [...mails, ...mails, ...mails, ...httpConversations('/messages')];
  return { hosts: { server: builtIn('smtp', { env }) }, conversations };
}
