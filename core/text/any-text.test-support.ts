import * as fc from 'fast-check';

/** All code points but surrogates, which are from 0xd800 to 0xdfff. */
const codePoint = fc.oneof(fc.nat(0x7f), fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }));

/** Any well-formed text. With `unit: 'binary'`, fast-check first builds a table of a million entries. */
export const anyText = (maxLength: number): fc.Arbitrary<string> =>
  fc.array(codePoint, { maxLength }).map((points) => String.fromCodePoint(...points));
