import { protocols } from './proxy.mjs';

protocols.postgres = {
  port: 5432,
  option: ['sslmode', 'disable'],
  writes:
    /\b(insert into|update .* set|delete from|merge into|call|commit)\b|^end|^select [\w.]+\((?!.*from)/i,
  // The first message has no type.
  lengthOf: (bytes) => (bytes.length < 5 ? 5 : bytes[0] ? 1 + bytes.readUInt32BE(1) : bytes.readUInt32BE()),
  statementOf(message, prepared) {
    const [type, first, second] = [String.fromCharCode(message[0]), ...`${message.subarray(5)}`.split('\0')];
    // A prepared statement has its text in Parse, and then runs at each Bind.
    if (type === 'P') prepared.set(first, second);
    return { Q: first, B: prepared.get(second) }[type];
  },
};
