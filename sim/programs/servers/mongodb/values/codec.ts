/** BSON as bytes. The codec of `bson` loses the order of fields, and gives `$ref` a meaning. */
export { decode } from './decode.ts';
export { encode, sizeOf } from './encode.ts';
