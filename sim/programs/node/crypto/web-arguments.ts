/**
 * Checks and copies the arguments of `crypto.subtle`. Node does so at the call, so a program may use its
 * buffers again while it waits for the result.
 */
import { webCryptoAlgorithms, webCryptoConversions } from '../../engine/private-parts.ts';

/** The uses of an algorithm, by which Node knows its options. The first one that has the algorithm counts. */
interface ForUses {
  readonly uses: readonly string[];
}
type Type = string | ForUses;
const algorithm = (...uses: readonly string[]): ForUses => ({ uses });
const rights = ['boolean', 'sequence<KeyUsage>'];

const types: { readonly [name: string]: readonly Type[] } = {
  digest: [algorithm('digest'), 'BufferSource'],
  sign: [algorithm('sign'), 'CryptoKey', 'BufferSource'],
  verify: [algorithm('verify'), 'CryptoKey', 'BufferSource', 'BufferSource'],
  encrypt: [algorithm('encrypt'), 'CryptoKey', 'BufferSource'],
  decrypt: [algorithm('decrypt'), 'CryptoKey', 'BufferSource'],
  deriveBits: [algorithm('deriveBits'), 'CryptoKey', 'unsigned long'],
  deriveKey: [algorithm('deriveBits'), 'CryptoKey', algorithm('get key length'), ...rights],
  generateKey: [algorithm('generateKey'), ...rights],
  exportKey: ['KeyFormat', 'CryptoKey'],
  wrapKey: ['KeyFormat', 'CryptoKey', 'CryptoKey', algorithm('wrapKey', 'encrypt')],
  unwrapKey: [
    ...['KeyFormat', 'BufferSource', 'CryptoKey'],
    ...[algorithm('unwrapKey', 'decrypt'), algorithm('importKey'), ...rights],
  ],
};
const ordinals = ['1st', '2nd', '3rd', '4th', '5th', '6th', '7th'];

/** @throws TypeError or DOMException as Node does */
export function argumentsOf(name: string, given: readonly unknown[]): readonly unknown[] {
  const { converters, requiredArguments } = webCryptoConversions();
  const prefix = `Failed to execute '${name}' on 'SubtleCrypto'`;
  const wanted = types[name]!;
  // The length of derived bits may be missing or null.
  const required = name === 'deriveBits' ? 2 : wanted.length;
  requiredArguments(given.length, required, { prefix });
  const converted = wanted.map((type, i) => {
    const value = given[i];
    if (i >= required && value == null) return null;
    const convert = converters[typeof type === 'string' ? type : 'AlgorithmIdentifier']!;
    return convert(value, { prefix, context: `${ordinals[i]} argument` });
  });
  return converted.map((value, i) => {
    const type = wanted[i]!;
    if (typeof type !== 'string') return normalized(value, type.uses);
    return copyOf(value);
  });
}

function normalized(given: unknown, [use, ...others]: readonly string[]): unknown {
  const { normalizeAlgorithm } = webCryptoAlgorithms();
  try {
    const options = Object.entries(normalizeAlgorithm(given, use!));
    return Object.fromEntries(options.map(([name, value]) => [name, copyOf(value)]));
  } catch (error) {
    if (others.length > 0) return normalized(given, others);
    throw error;
  }
}

/** A copy of a buffer. Other values stay as they are. */
function copyOf(value: unknown): unknown {
  if (ArrayBuffer.isView(value))
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength).slice();
  return value instanceof ArrayBuffer ? new Uint8Array(value).slice() : value;
}
