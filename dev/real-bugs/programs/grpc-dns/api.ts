const text = {
  requestSerialize: Buffer.from,
  requestDeserialize: String,
  responseSerialize: Buffer.from,
  responseDeserialize: String,
};
export const api = { who: { path: '/Api/Who', requestStream: false, responseStream: false, ...text } };
