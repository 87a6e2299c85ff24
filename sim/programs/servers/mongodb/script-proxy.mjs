import assert from 'node:assert';
import { protocols } from './proxy.mjs';

protocols.mongodb = {
  port: 27017,
  option: ['directConnection', 'true'],
  writes: /^(insert|update|delete|findAndModify|bulkWrite|commitTransaction)\b/,
  lengthOf: (bytes) => (bytes.length < 4 ? 4 : Math.max(4, bytes.readUInt32LE())),
  /** The first field of an OP_MSG has the command and its collection. Lists of documents may precede it. */
  statementOf(message) {
    assert(
      message.readUInt32LE(12) !== 2012,
      'The proxy cannot read compressed commands. Turn off compressors.',
    );
    let at = 20;
    while (message[at] === 1) at += 1 + message.readUInt32LE(at + 1);
    const [command, value] = message.toString('latin1', at + 6, at + 300).split(/\0(.*)/s);
    const collection = message[at + 5] === 2 ? value.slice(4, value.indexOf('\0', 4)) : '';
    return message.readUInt32LE(12) === 2013 && `${command} ${collection};`;
  },
};
