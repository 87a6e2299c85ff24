import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import grpc from '@grpc/grpc-js';

const serialize = (value) => Buffer.from(JSON.stringify(value));
const deserialize = (bytes) => JSON.parse(bytes);
const method = (name, requestStream, responseStream) => ({
  path: `/shop.Shop/${name}`,
  requestStream,
  responseStream,
  requestSerialize: serialize,
  requestDeserialize: deserialize,
  responseSerialize: serialize,
  responseDeserialize: deserialize,
});
const Shop = {
  buy: method('Buy', false, false),
  watch: method('Watch', false, true),
  upload: method('Upload', true, false),
  chat: method('Chat', true, true),
};
const shop = {
  buy({ request, metadata }, done) {
    if (request.item === 'slow') return;
    if (request.item !== 'tea') return done({ code: grpc.status.NOT_FOUND, details: `no ${request.item}` });
    const trailers = new grpc.Metadata();
    trailers.set('left', '2');
    done(null, { sold: request.item, to: metadata.get('user')[0] }, trailers);
  },
  watch(call) {
    let sent = 0;
    const go = () => {
      while (sent < call.request.count) {
        sent += 1;
        if (!call.write({ sent, text: 'x'.repeat(20_000) })) return call.once('drain', go);
      }
      call.end();
    };
    call.on('cancelled', () => console.log('cancelled before the end:', sent < call.request.count));
    go();
  },
  upload(call, done) {
    let sum = 0;
    call.on('data', ({ number }) => (sum += number)).on('end', () => done(null, { sum }));
  },
  chat(call) {
    call.on('data', ({ text }) => call.write({ text: text.toUpperCase() })).on('end', () => call.end());
  },
};

const [ca, cert, key] = ['ca.pem', 'server.pem', 'server.key'].map((name) =>
  readFileSync(new URL(`../certificates/${name}`, import.meta.url)),
);
const plain = [grpc.ServerCredentials.createInsecure(), grpc.credentials.createInsecure()];
const pair = [{ cert_chain: cert, private_key: key }];
const secure = [grpc.ServerCredentials.createSsl(null, pair), grpc.credentials.createSsl(ca)];
const Client = grpc.makeGenericClientConstructor(Shop);

for (const [own, theirs, options] of [
  [...plain, {}],
  [...secure, { 'grpc.default_compression_algorithm': grpc.compressionAlgorithms.gzip }],
]) {
  const server = new grpc.Server();
  server.addService(Shop, shop);
  const port = await new Promise((done) => server.bindAsync('127.0.0.1:0', own, (_, given) => done(given)));
  const client = new Client(`localhost:${port}`, theirs, options);
  const user = new grpc.Metadata();
  user.set('user', 'ann');
  const buy = (item, deadline = Infinity) =>
    new Promise((done) => {
      const call = client.buy({ item }, user, { deadline }, (error, answer) =>
        done(answer ?? [error.code, error.details.split(' after')[0]]),
      );
      call.on('status', ({ code, metadata }) => console.log(item, code, metadata.get('left')));
    });
  console.log(await buy('tea'), await buy('milk'), await buy('slow', Date.now() + 50));

  let read = 0;
  for await (const { sent, text } of client.watch({ count: 60 })) {
    read += text.length;
    if (sent % 20 === 0) await sleep(2);
  }
  console.log('read', read);
  const watching = client.watch({ count: 1_000 });
  watching.once('data', () => watching.cancel());
  console.log((await once(watching, 'end').catch((error) => error)).details);
  await sleep(20);

  const sum = new Promise((done) => {
    const call = client.upload((_, answer) => done(answer));
    for (let number = 1; number <= 100; number += 1) call.write({ number, text: 'x'.repeat(5_000) });
    call.end();
  });
  console.log(await sum);
  const chat = client.chat();
  chat.write({ text: 'hello' });
  console.log((await once(chat, 'data'))[0]);
  chat.end();
  await once(chat, 'end');
  client.close();
  await new Promise((done) => server.tryShutdown(done));
  console.log('closed');
}
