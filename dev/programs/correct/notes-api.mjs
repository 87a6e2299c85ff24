/** The gRPC service of the notes, with JSON for its messages. */
const write = (value) => Buffer.from(JSON.stringify(value));
const method = (path) => ({
  path,
  requestStream: false,
  responseStream: false,
  requestSerialize: write,
  requestDeserialize: JSON.parse,
  responseSerialize: write,
  responseDeserialize: JSON.parse,
});

export const api = { save: method('/Notes/Save'), load: method('/Notes/Load') };
