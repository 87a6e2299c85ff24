/** The two tables of HPACK (RFC 7541, appendices A and B). */

export type HeaderField = readonly [name: string, value: string];

export const staticTable: readonly HeaderField[] = [
  ':authority|:method=GET|:method=POST|:path=/|:path=/index.html|:scheme=http|:scheme=https',
  ':status=200|:status=204|:status=206|:status=304|:status=400|:status=404|:status=500|accept-charset',
  'accept-encoding=gzip, deflate|accept-language|accept-ranges|accept|access-control-allow-origin|age',
  'allow|authorization|cache-control|content-disposition|content-encoding|content-language',
  'content-length|content-location|content-range|content-type|cookie|date|etag|expect|expires|from',
  'host|if-match|if-modified-since|if-none-match|if-range|if-unmodified-since|last-modified|link',
  'location|max-forwards|proxy-authenticate|proxy-authorization|range|referer|refresh|retry-after',
  'server|set-cookie|strict-transport-security|transfer-encoding|user-agent|vary|via|www-authenticate',
]
  .flatMap((line) => line.split('|'))
  .map((field) => {
    const [name = '', value = ''] = field.split('=');
    return [name, value];
  });

/** For each byte, the number of bits in its Huffman code, as a digit of base 36. */
const codeLengths = [
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca',
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds',
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn',
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq',
].join('');
const CODE_BITS_MAX = 30;

/**
 * The characters by their codes. Each code has a 1 before it, so that its leading zeros count. The lengths
 * are enough to know the codes: those of one length are consecutive numbers, in the order of their bytes.
 */
export function huffmanCodes(): ReadonlyMap<number, string> {
  const characters = new Map<number, string>();
  let code = 0;
  for (let length = 1; length <= CODE_BITS_MAX; length += 1) {
    code *= 2;
    for (let byte = 0; byte < codeLengths.length; byte += 1) {
      if (Number.parseInt(codeLengths[byte]!, 36) !== length) continue;
      characters.set(2 ** length + code, String.fromCharCode(byte));
      code += 1;
    }
  }
  return characters;
}
