import { conversationOf, reframe } from '../redis/conversations.test-support.ts';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';

export function subject(): Subject {
  const of = (commands: string, answer: string) => conversationOf(26_379, commands, answer);
  const id = 'a'.repeat(40);
  return {
    hosts: {
      server: builtIn('sentinel', { argv: ['--monitor', 'main store 6379 2'] }),
      store: builtIn('redis'),
    },
    reframe,
    mayRefuse: true,
    conversations: [
      of('HELLO 3; CLIENT SETNAME a; SENTINEL get-master-addr-by-name main; ROLE; INFO; QUIT', '6379'),
      of('SENTINEL masters; SENTINEL master main; SENTINEL replicas main; SENTINEL sentinels main', 'quorum'),
      of('SUBSCRIBE +switch-master; PSUBSCRIBE *; PING; UNSUBSCRIBE', 'psubscribe'),
      of(
        'SENTINEL set main quorum 2; SENTINEL ckquorum main; SENTINEL failover main; SENTINEL reset m*',
        'OK',
      ),
      of(`SENTINEL is-master-down-by-addr store 6379 1 ${id}; PING`, 'PONG'),
      of(`PUBLISH __sentinel__:hello store,26379,${id},1,main,store,6379,0; PING`, 'PONG'),
    ],
  };
}
