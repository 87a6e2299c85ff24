/** Reads BSON (bsonspec.org). */
import { Binary, BSONRegExp, Code, Decimal128, MaxKey, MinKey, ObjectId, Timestamp } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import { typeCodes } from './types.ts';
import type { Doc, Value } from './value.ts';
import { int, maxDepth } from './value.ts';

export function decode(bytes: Uint8Array, at = 0): Doc {
  return new Reader(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length), at).doc();
}

function check(isValid: boolean, message: string): void {
  if (!isValid) throw new MongoError('InvalidBSON', message);
}

class Reader {
  readonly #bytes: Buffer;
  #at: number;
  /** Where the innermost document ends. */
  #end: number;
  #depth = 0;

  constructor(bytes: Buffer, at: number) {
    this.#bytes = bytes;
    this.#at = at;
    this.#end = bytes.length;
  }

  doc(): Doc {
    const doc = new Map<string, Value>();
    this.#fields((name, value) => doc.set(name, value));
    return doc;
  }

  #fields(add: (name: string, value: Value) => void): void {
    if (this.#depth++ > maxDepth)
      throw new MongoError('Overflow', 'BSONObj exceeds maximum nested object depth');
    const outer = this.#end;
    const end = this.#at + this.#int();
    check(end > this.#at && end <= outer, 'Incorrect BSON length');
    this.#end = end;
    for (let type = this.#type(); type !== 0; type = this.#type()) add(this.#name(), this.#value(type));
    check(this.#at === end, 'Incorrect BSON length');
    this.#end = outer;
    this.#depth--;
  }

  /** @returns where the bytes start */
  #take(size: number): number {
    check(size >= 0 && this.#at + size <= this.#end, 'BSON size is larger than buffer size');
    return (this.#at += size) - size;
  }

  #type(): number {
    return this.#bytes.readInt8(this.#take(1));
  }

  #int(): number {
    return this.#bytes.readInt32LE(this.#take(4));
  }

  #long(): bigint {
    return this.#bytes.readBigInt64LE(this.#take(8));
  }

  #copy(size: number): Uint8Array {
    return Buffer.from(this.#bytes.subarray(this.#take(size), this.#at));
  }

  #text(size: number): string {
    const start = this.#take(size);
    check(size > 0 && this.#bytes[this.#at - 1] === 0, 'Not null terminated string');
    return this.#bytes.toString('utf8', start, this.#at - 1);
  }

  #name(): string {
    return this.#text(this.#bytes.indexOf(0, this.#at) + 1 - this.#at);
  }

  #value(type: number): Value {
    switch (type) {
      case typeCodes.double:
        return this.#bytes.readDoubleLE(this.#take(8));
      case typeCodes.string:
      case typeCodes.symbol:
        return this.#text(this.#int());
      case typeCodes.object:
        return this.doc();
      case typeCodes.array: {
        const array: Value[] = [];
        this.#fields((_, value) => array.push(value));
        return array;
      }
      case typeCodes.binData: {
        const size = this.#int();
        const subtype = this.#type() & 0xff;
        return new Binary(this.#copy(size), subtype);
      }
      case typeCodes.undefined:
      case typeCodes.null:
        return null;
      case typeCodes.objectId:
        return new ObjectId(this.#copy(12));
      case typeCodes.bool: {
        const byte = this.#type();
        check(byte === 0 || byte === 1, 'BSON bool is neither false nor true');
        return byte === 1;
      }
      case typeCodes.date: {
        const date = new Date(Number(this.#long()));
        if (Number.isNaN(date.getTime())) throw new Unsupported('a date outside the range of JavaScript');
        return date;
      }
      case typeCodes.regex: {
        const pattern = this.#name();
        // The constructor refuses unknown options, which the server stores.
        return Object.assign(new BSONRegExp(pattern), { options: this.#name() });
      }
      case typeCodes.dbPointer:
        throw new Unsupported('the type dbPointer');
      case typeCodes.javascript:
        return new Code(this.#text(this.#int()));
      case typeCodes.javascriptWithScope:
        this.#int();
        return new Code(this.#text(this.#int()), this.doc());
      case typeCodes.int:
        return int(this.#int());
      case typeCodes.timestamp:
        return new Timestamp({ i: this.#int() >>> 0, t: this.#int() >>> 0 });
      case typeCodes.long:
        return this.#long();
      case typeCodes.decimal:
        return new Decimal128(this.#copy(16));
      case typeCodes.minKey:
        return new MinKey();
      case typeCodes.maxKey:
        return new MaxKey();
      default:
        throw new MongoError('InvalidBSON', `Unrecognized BSON type ${type}`);
    }
  }
}
