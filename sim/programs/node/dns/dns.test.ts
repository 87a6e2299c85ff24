import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameEnding } from '../../kernel/ending.test-support.ts';

test('a name server of its own', () =>
  expectSameEnding(`
    import dgram from 'node:dgram';
    import dns from 'node:dns';
    const record = Buffer.from([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 9, 0, 4, 10, 1, 2, 3]);
    const server = dgram.createSocket('udp4').on('message', (question, { port, address }) => {
      const isKnown = question.includes('shop');
      const answer = Buffer.concat([question, ...(isKnown ? [record] : [])]);
      answer.writeUInt16BE(isKnown ? 0x8180 : 0x8183, 2);
      answer.writeUInt16BE(Number(isKnown), 6);
      server.send(answer, port, address);
    });
    server.bind(0, '127.0.0.1', async () => {
      const resolver = new dns.promises.Resolver();
      resolver.setServers(['127.0.0.1:' + server.address().port]);
      console.log(await resolver.resolve4('shop.example', { ttl: true }));
      await resolver.resolve4('other.example').catch(({ code, message }) => console.log(code, message));
      server.removeAllListeners('message').on('message', (_, { port, address }) => server.send('nonsense', port, address));
      await resolver.resolve4('shop.example').catch(({ code, message }) => console.log(code, message));
      console.log(dns.getDefaultResultOrder());
      server.close();
    });`));

test('name servers answer with addresses, and with their time to live for those who ask', async () => {
  const { lines } = await runProgram(`
    import { promises } from 'node:dns';
    for (const options of [{}, { ttl: true }])
      console.log(JSON.stringify(await promises.resolve4('program', options)));`);
  expect(lines).toEqual(['["10.0.0.1"]', '[{"address":"10.0.0.1","ttl":600}]']);
});
