/**
 * The few methods of the package `mongodb` that the small programs call. One search starts its program
 * several times, and the real driver takes long to load.
 */
export const smallDriver = `
const { connect } = require('node:net');
const { deserialize, ObjectId, serialize } = require('bson');
const OP_MSG = 2013;
/** The header, the flags and the kind of the section come before the document of a message. */
const HEAD_BYTES = 21;
/** Each command has a connection to itself, so that two requests can race. */
const idle = [];

async function run({ hostname, pathname }, command) {
  const document = serialize({ ...command, $db: pathname.slice(1) }, { ignoreUndefined: false });
  const message = Buffer.concat([Buffer.alloc(HEAD_BYTES), document]);
  message.writeInt32LE(message.length);
  message.writeInt32LE(OP_MSG, 12);
  const socket = idle.pop() ?? connect({ host: hostname, port: 27017, noDelay: true });
  socket.write(message);
  const reply = await new Promise((resolve) => {
    let got = Buffer.alloc(0);
    socket.removeAllListeners('data').on('data', (bytes) => {
      got = Buffer.concat([got, bytes]);
      if (got.length > HEAD_BYTES && got.length === got.readInt32LE()) resolve(deserialize(got.subarray(HEAD_BYTES)));
    });
  });
  idle.push(socket);
  if (reply.ok !== 1 || reply.writeErrors) throw new Error((reply.writeErrors?.[0] ?? reply).errmsg);
  return reply;
}

function collection(url, name) {
  const find = async (filter, more) => (await run(url, { find: name, filter, ...more })).cursor.firstBatch;
  return {
    find: (filter = {}) => ({ toArray: () => find(filter) }),
    findOne: async (filter) => (await find(filter, { limit: 1, singleBatch: true }))[0] ?? null,
    async insertOne(row) {
      const stored = { _id: new ObjectId(), ...row };
      await run(url, { insert: name, documents: [stored] });
      return { insertedId: stored._id };
    },
    updateOne: (q, u) => run(url, { update: name, updates: [{ q, u }] }),
    deleteOne: async (q) => ({ deletedCount: (await run(url, { delete: name, deletes: [{ q, limit: 1 }] })).n }),
  };
}

function MongoClient(address) {
  const url = new URL(address);
  this.db = () => ({ collection: (name) => collection(url, name), createCollection: (create) => run(url, { create }) });
}

module.exports = { MongoClient, ObjectId };`;
