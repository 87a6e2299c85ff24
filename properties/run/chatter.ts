/** Requests that drivers make for themselves in every healthy run. */

const ofRedis = /^(HELLO|AUTH|SELECT|INFO|PING|COMMAND|READONLY|QUIT|SCRIPT (LOAD|EXISTS))\b/i;
/** Drivers try these, and go on if the server does not know them. */
const optional = /^CLIENT (SETINFO|SETNAME|MAINT_NOTIFICATIONS)\b/i;
const catalog =
  /\bFROM\s+\(?"?(pg_catalog|information_schema|pg_(type|range|namespace|class|attribute|extension))\b/i;
const aboutServer =
  /^(SHOW \w+|SELECT (\* FROM )?(version\(\)|current_(schema|database)\(\)|1( ?\+ ?1)?( AS \w+)?))?$/i;
/** Settings of formats. Others, such as a timeout or a search path, change what statements do. */
const setting =
  /^SET (SESSION )?(time ?zone|names|client_\w+|standard_conforming_strings|\w+style|application_name|extra_float_digits)\b/i;

interface Asked {
  readonly protocol: string;
  readonly text: string;
  readonly answer: string | null;
  readonly heard: number;
}

export function isChatter({ protocol, text, answer, heard }: Asked): boolean {
  if (answer === null || heard < 0) return false;
  if (protocol === 'redis' && optional.test(text)) return true;
  if (answer.startsWith('error ')) return false;
  if (protocol === 'redis') return ofRedis.test(text);
  if (protocol === 'mongodb')
    return /^[^(]*\b(create|createIndexes|listIndexes|listCollections|killCursors)\(/.test(text);
  if (protocol !== 'postgres') return false;
  return (
    catalog.test(text) ||
    text.split(';').every((statement) => aboutServer.test(statement.trim()) || setting.test(statement.trim()))
  );
}
