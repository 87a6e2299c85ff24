import { protocols } from './proxy.mjs';

/** Returns the texts of the value at this place, and where it ends. NaN: it is not complete. */
export function parseResp(bytes, at = 0) {
  const end = bytes.indexOf('\r\n', at) + 2;
  if (end < 2 || Number.isNaN(at)) return [[], NaN];
  const [type, line] = [bytes.toString('latin1', at, at + 1), bytes.toString('utf8', at + 1, end - 2)];
  if (type === '$' && line >= 0)
    return [[bytes.toString('utf8', end, end + Number(line))], end + Number(line) + 2];
  let [texts, next] = [type === '*' || type === '$' ? [] : [line], end];
  for (let i = 0, inner; type === '*' && i < line; i++) {
    [inner, next] = parseResp(bytes, next);
    texts.push(...inner);
  }
  return [texts, next];
}

protocols.redis = {
  port: 6379,
  // It lists the commands that only read, because there are fewer of them.
  writes: /^(?!(H?M?GET(ALL)?|\w*(EXISTS|TTL|SCAN|LEN|CARD|RANGE\w*|MEMBERS?|SCORE)|WATCH)\b)/,
  lengthOf: (bytes) => parseResp(bytes)[1],
  statementOf(message) {
    const [name = '', key = '', , firstKey = ''] = parseResp(message)[0];
    if (/^(auth|hello|select|client|info|ping|quit)$/i.test(name)) return null;
    // A driver sends a script as its text or as its digest.
    return /^(eval|fcall)/i.test(name) ? `EVAL ${firstKey}` : `${name.toUpperCase()} ${key}`;
  },
};
