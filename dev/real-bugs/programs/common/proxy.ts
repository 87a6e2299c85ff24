/** A TCP proxy in front of Redis, like a load balancer or a published port of a container. It accepts connections while Redis is down, too. */
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';

createServer((incoming) => {
  const outgoing = connect(6379, 'redis');
  pipeline(incoming, outgoing, incoming, () => {
    incoming.destroy();
    outgoing.destroy();
  });
}).listen(6379);
