/** Sends commands to a server on loopback, and returns the bytes of each answer. */
import { connect } from 'node:net';
import { waitMs } from '../../../../../dev/build/time-limits.ts';
import { requestOf } from '../requests.ts';

/** These end a transaction and subscriptions, so the server then answers any command. */
const afterAll: Ending = {
  commands: [['DISCARD'], ['RESET'], ['ECHO', 'end of answers']],
  answer: '$14\r\nend of answers\r\n',
};
/** For Sentinels, which know fewer commands. */
export const afterOne: Ending = { commands: [['PING']], answer: '+PONG\r\n' };

interface Ending {
  readonly commands: readonly (readonly string[])[];
  /** To the last of them. */
  readonly answer: string;
}

/** Closes the connection at the end. */
export function answersOf(
  port: number,
  commands: readonly (readonly string[])[],
  ending = afterAll,
): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    let text = '';
    socket.setEncoding('latin1');
    socket.setTimeout(waitMs, () => socket.destroy(new Error(`No answer after:\n${text.slice(-500)}`)));
    socket.on('error', reject);
    socket.on('data', (more) => {
      text += String(more);
      if (!text.endsWith(ending.answer)) return;
      socket.destroy();
      resolve(split(text).slice(0, -ending.commands.length));
    });
    socket.write([...commands, ...ending.commands].map(requestOf).join(''), 'latin1');
  });
}

function split(text: string): string[] {
  const answers: string[] = [];
  for (let at = 0; at < text.length;) {
    const next = endOf(text, at);
    answers.push(text.slice(at, next));
    at = next;
  }
  return answers;
}

function endOf(text: string, at: number): number {
  const lineEnd = text.indexOf('\r\n', at) + 2;
  const count = Number(text.slice(at + 1, lineEnd - 2));
  const sign = text[at] as string;
  if ('$='.includes(sign)) return count < 0 ? lineEnd : lineEnd + count + 2;
  let end = lineEnd;
  if ('*~>%'.includes(sign))
    for (let i = 0; i < (sign === '%' ? 2 : 1) * count; i += 1) end = endOf(text, end);
  return end;
}
