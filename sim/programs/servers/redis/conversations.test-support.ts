import { builtIn, type Conversation, type Subject } from '../unruly-clients.test-support.ts';

function encoded(words: readonly string[]): string {
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** @param commands separated by semicolons */
export function conversationOf(port: number, commands: string, answer: string): Conversation {
  return { port, messages: commands.split('; ').map((command) => encoded(command.split(' '))), answer };
}

/** A whole command of the words that are left. */
export function reframe(message: Buffer): Buffer {
  const lines = message.toString().split('\r\n');
  return Buffer.from(encoded(lines.filter((_, at) => at > 0 && at % 2 === 0)));
}

export function subject(): Subject {
  const of = (commands: string, answer: string) => conversationOf(6379, `AUTH secret; ${commands}`, answer);
  return {
    hosts: { server: builtIn('redis', { argv: ['--requirepass', 'secret', '--appendonly', 'yes'] }) },
    reframe,
    mayRefuse: true,
    conversations: [
      of('HELLO 3 AUTH default secret SETNAME a; SELECT 1; SET key value PX 900; GET key; QUIT', 'value'),
      of('WATCH count; MULTI; INCRBY count 2; EXEC; MULTI; DISCARD; RESET', 'QUEUED'),
      of('PUBLISH news a; SUBSCRIBE news; PSUBSCRIBE n*; PING; UNSUBSCRIBE news', 'psubscribe'),
      of('BLPOP jobs 0.1; RPUSH jobs a; BLMOVE jobs done LEFT RIGHT 0.1; WAIT 1 50; PING', 'PONG'),
      of('XADD log * a 1; XREAD BLOCK 50 STREAMS log $; EVAL return(KEYS[1]) 1 script', 'script'),
      of('REPLCONF listening-port 6379; REPLCONF capa psync2; PSYNC ? -1; REPLCONF ACK 0', 'OK'),
      { port: 6379, messages: ['AUTH secret\r\n', 'ECHO "in \\x6cine"\r\n', '\r\n'], answer: 'in line' },
    ],
  };
}
