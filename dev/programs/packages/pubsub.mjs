import { createRequire } from 'node:module';
import grpc from '@grpc/grpc-js';
import loader from '@grpc/proto-loader';

// Otherwise Google's library asks a metadata server whether it runs in their cloud.
process.env.METADATA_SERVER_DETECTION = 'none';
const { PubSub } = await import('@google-cloud/pubsub');

const protos = createRequire(import.meta.url)('@google-cloud/pubsub/build/protos/protos.json');
const { Publisher, Subscriber } = grpc.loadPackageDefinition(loader.fromJSON(protos)).google.pubsub.v1;

// A small fake: one subscription, which gets each message again until it is acknowledged.
const topics = new Set();
const unacknowledged = new Map();
const streams = [];
let published = 0;
let isOverloaded = true;
const deliver = (ackId) =>
  streams[0]?.write({ receivedMessages: [{ ackId, message: unacknowledged.get(ackId) }] });
const allAcknowledged = new EventTarget();

const server = new grpc.Server();
server.addService(Publisher.service, {
  CreateTopic({ request }, done) {
    if (topics.has(request.name)) return done({ code: grpc.status.ALREADY_EXISTS, details: 'it exists' });
    topics.add(request.name);
    done(null, request);
  },
  Publish({ request: { topic, messages } }, done) {
    if (!topics.has(topic)) return done({ code: grpc.status.NOT_FOUND, details: 'no such topic' });
    if (isOverloaded) {
      isOverloaded = false;
      console.log('refused a batch of', messages.length);
      return done({ code: grpc.status.UNAVAILABLE, details: 'try again' });
    }
    const messageIds = messages.map((message) => {
      const messageId = String((published += 1));
      unacknowledged.set(messageId, { ...message, messageId, publishTime: { seconds: 1, nanos: 0 } });
      return messageId;
    });
    done(null, { messageIds });
  },
});
server.addService(Subscriber.service, {
  CreateSubscription: ({ request }, done) => done(null, request),
  StreamingPull(call) {
    call.sendMetadata(new grpc.Metadata());
    call.once('data', () => {
      streams.push(call);
      for (const ackId of unacknowledged.keys()) deliver(ackId);
    });
    call.on('end', () => call.end());
  },
  ModifyAckDeadline({ request: { ackIds, ackDeadlineSeconds = 0 } }, done) {
    if (ackDeadlineSeconds === 0) ackIds.forEach(deliver);
    done(null, {});
  },
  Acknowledge({ request: { ackIds } }, done) {
    for (const ackId of ackIds) unacknowledged.delete(ackId);
    done(null, {});
    if (unacknowledged.size === 0) allAcknowledged.dispatchEvent(new Event('done'));
  },
});
const port = await new Promise((done) =>
  server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (_, given) => done(given)),
);

process.env.PUBSUB_EMULATOR_HOST = `127.0.0.1:${port}`;
const pubsub = new PubSub({ projectId: 'shop' });
const [topic] = await pubsub.createTopic('orders');
console.log(topic.name, await pubsub.createTopic('orders').catch(({ code, details }) => [code, details]));
await topic.createSubscription('mails');
const publish = (to, order) => to.publishMessage({ json: { order }, attributes: { from: 'shop' } });
console.log(await Promise.all([1, 2, 3].map((order) => publish(topic, order))));
console.log(await publish(pubsub.topic('nothing'), 4).catch(({ code }) => code));

const subscription = topic.subscription('mails', { streamingOptions: { maxStreams: 1 } });
let hasFailed = false;
subscription.on('message', (message) => {
  console.log(message.id, String(message.data), message.attributes);
  if (message.id !== '2' || hasFailed) return message.ack();
  hasFailed = true;
  message.nack();
});
await new Promise((done) => allAcknowledged.addEventListener('done', done));
await subscription.close();
await pubsub.close();
await new Promise((done) => server.tryShutdown(done));
console.log('closed');
