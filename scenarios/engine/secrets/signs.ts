/** Decides whether the name or the value of a variable looks secret. */

/** The keys of well-known services begin with one of these. */
export const keyPrefix =
  /^([spr]k_(test|live)_|whsec_|re_|SG\.|sk-(ant-|proj-)?|gh[pousr]_|github_pat_|glpat-|npm_|xox[abp]-|A[KS]IA|AIza|GOCSPX-|base64:|eyJ)/;

/** The names of secrets, for variables, fields and headers alike. These may also end a longer word. */
export const secretEndings = 'SECRET|PASSWORD|PASSWD|PASSPHRASE|PASSCODE|TOKEN|MNEMONIC';
/** These count only as whole words. */
const secretWords =
  'JWT|PAT|(?:DB|PG|REQUIRE)?PASS|PWD?|KEYS?|SALT|PEPPER|CREDENTIALS?|CREDS|AUTH|AUTHORIZATION|IV|PIN|SIG|SIGNATURE|HASH';
/** These end a name, and may have two words. */
const secretPhrases =
  '(?:RECOVERY|BACKUP|PASS|SCRATCH)[_-]?CODES?|(?:SEED|RECOVERY)[_-]?PHRASE|(?:WALLET|MASTER|KEY)[_-]?SEED|(?<![A-Z])T?OTP(?:[_-]?CODE)?';
const keyPurposes =
  'API|APP|SECRET|PRIVATE|ACCESS|MASTER|SIGNING|LICENSE|JWT|ENCRYPTION|SESSION|COOKIE|AUTH|HMAC';

const secretWord = new RegExp(String.raw`^(\w*(${secretEndings}|(${keyPurposes})KEY)S?\d*|${secretWords})$`);
const secretPhrase = new RegExp(`(${secretPhrases})$`, 'i');
const settingWord =
  /^(EXP\w*|TTL|TIME\w*|AGE|LIFE\w*|DURATION|LENGTH|LEN|SIZE|ROUNDS?|COST|MIN|MAX|LIMIT|NAME|HEADER|PREFIX|ALG\w*|TYPE|MODE|METHOD|STRATEGY|PROVIDERS?|DRIVER|ISSUER|AUDIENCE|DOMAIN|HOST|PORT|URL|URI|ENDPOINT|ROUTE|PATH|FILE|DIR|ENABLED?|DISABLED?|REQUIRED|USER(NAME)?|EMAIL|SUBJECT|REGEX|FIELD)$/;
const switchWord = /^(USE|ENABLE|DISABLE|REQUIRE|ALLOW|SKIP|SHOW|HIDE|IS)$/;
const booleanOrTime =
  /^(true|false|yes|no|on|off|none|null|undefined|(?:en|dis)abled|bcrypt|argon2\w{0,2}|0|1|\d{1,6} ?(ms|s|m|h|d|w|y|seconds?|mins?|minutes?|hours?|days?|weeks?))$/i;
const path = /^(\.{1,2}\/|\/(run|etc|var|app|usr)\/)[\w./-]+$|^[\w./-]+\.(pem|crt|json|p8)$/;

/** `token=a`, `"password": "a"` and `--key a`. */
export const pair = new RegExp(
  String.raw`(?<![\w-]|:\/\/)(?=[\w-]{0,60}?(?:${secretEndings}|${secretWords}|${secretPhrases}))` +
    String.raw`([\w-]{1,80})(["']? ?[=:] ?|(?<=--[\w-]{1,80}) )("[^"]+"|'[^']+'|(?:Bearer |Basic )?[^\s"'&;,}]+)`,
  'gi',
);

export function isSecretName(name: string): boolean {
  const words = name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toUpperCase()
    .split(/[^A-Z\d]+/);
  if (/BASIC_?AUTH_?USERS|AUTH_BASIC$|(KEY|TOKEN|SECRET)_\w*VALUE$/i.test(name)) return true;
  if (/^(PARTITION|SORT|PRIMARY|FOREIGN|ROUTING)_KEY$/i.test(name)) return false;
  // These also begin the names of whole groups of settings, as in AUTH_LOGIN_PAGE.
  const isGroup = (word: string, at: number): boolean =>
    /^(AUTH|HASH|AUTHORIZATION|JWT)$/.test(word) && at < words.length - 1;
  const last = words.findLastIndex((word, at) => secretWord.test(word) && !isGroup(word, at));
  if (switchWord.test(words[0] ?? '')) return false;
  if (secretPhrase.test(name)) return true;
  return last >= 0 && !words.slice(last + 1).some((word) => settingWord.test(word));
}

/** A number is a setting in TOKEN_VALIDITY, SALT or PASSWORD_STRENGTH, but not in PASSWORD. */
export function isSecret(name: string, value: string): boolean {
  if (/^\d{1,2}$/.test(value) && /(^|_)(MAX|MIN|PER)_/.test(name)) return false;
  // SESSION_COOKIE=sid only names a cookie.
  if (/COOKIES?$/i.test(name) && /^[\w.-]+=[^\s;]/.test(value)) return true;
  // PASSWORD_ADMIN=123456 is a password, although its name goes on.
  const amount = /PASS/i.test(name) ? /^\d{1,3}$/ : /^\d{1,10}$/;
  const isAmount =
    amount.test(value) &&
    !/(SECRET|PASS(WORD|WD|PHRASE|CODE)?S?|PWD?|TOKEN|KEY|PIN|AUTH|ID|OTP|CODES?)(_?\d+)?$/i.test(name);
  return isSecretName(name) && !isAmount && !booleanOrTime.test(value) && !path.test(value);
}

/** A long run of letters and digits in which they change often, as they do in no name. */
export function looksRandom(word: string): boolean {
  if (keyPrefix.test(word) && word.length >= 16) return true;
  if (/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(word)) return true;
  return (
    word.split(/[-_/]/).some((part) => {
      const changes = part.match(/\d[a-z]|[a-z]\d/gi)?.length ?? 0;
      const humps = part.match(/[a-z][A-Z]/g)?.length ?? 0;
      return part.length >= 16 && (2 * changes + humps) * 4 >= part.length;
    }) ||
    (word.length >= 32 && [/\d/, /[a-z]/, /[A-Z]/].every((kind) => kind.test(word)))
  );
}

/** `X_API_KEY` for `x-api-key`. */
export function variableName(field: string): string {
  return (field || 'secret')
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W+/g, '_')
    .replace(/^_(?=[a-z])/i, '')
    .toUpperCase();
}
