/** The text of a file. Windows' editors and PowerShell write a BOM, CRLF, UTF-16 or Latin-1. */
export function decodeText(bytes: Buffer): string {
  const marked = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)];
  const text = new TextDecoder(marked ?? 'utf-8').decode(bytes);
  const isLatin = marked === undefined && text.includes('\ufffd') && !bytes.includes('\ufffd');
  return (isLatin ? bytes.toString('latin1') : text).replace(/\r\n?/g, '\n');
}
