/** Makes up a value in the format of a given one, so that no private env value gets into a scenario. */
import { posix } from 'node:path';
import { crc32 } from 'node:zlib';
import ignore from 'ignore';
import { isSecret, looksRandom } from '../../../engine/secrets/signs.ts';
import { isAddress, local, urlParts } from './addresses.ts';
import type { Container } from '../../../programs/project/compose.ts';
import type { Variables } from '../../../programs/project/env-files.ts';
import { madeUp, madeUpAccount, madeUpKey } from '../../../engine/secrets/made-up.ts';
import { schemeOf, serverOfUrl, serverOfVariable, signsOf } from '../server-kinds.ts';

interface Form {
  readonly pattern: RegExp;
  readonly samples: readonly [string, ...string[]];
  /** Parts of a name or of an error that suggest this form. They only decide what is tried first. */
  readonly hints: readonly string[];
}

export const switchForm: Form = { pattern: /^(true|false)$/i, samples: ['false', 'true'], hints: ['bool'] };
export const durationForm: Form = {
  pattern: /^\d+ ?(ms|[smhdwy]|(sec|second|min|minute|hr|hour|day|week|year)s?)$/i,
  samples: ['36h'],
  hints: ['expir', 'duration'],
};
export const forms: readonly Form[] = [
  durationForm,
  { pattern: /^\d+$/, samples: ['3000', '10'], hints: ['number', 'integer', 'port', 'ttl', 'max', 'rounds'] },
  switchForm,
  { pattern: /^https?:/, samples: ['https://example.com'], hints: ['url', 'uri', 'origin', 'endpoint'] },
  { pattern: /^[^@:/]+@[\w.-]+\.\w+>?$/, samples: ['made-up@example.com'], hints: ['email'] },
  { pattern: /^[a-z]{2}(-[a-z]+)+-\d$/, samples: ['us-west-1'], hints: ['region'] },
  { pattern: /^([\d*][\d*/,-]* ){4,5}\S+$/, samples: ['7 3 * * *'], hints: ['cron'] },
  { pattern: /^\/[\w./-]*$/, samples: ['/made-up'], hints: ['path'] },
  { pattern: /^\d*\.\d+$/, samples: ['0.5'], hints: [] },
  { pattern: /^\d+ ?[kmg]b$/i, samples: ['16mb'], hints: [] },
];

/** The domain of each country has two letters. */
const topLevelDomain =
  /^([a-z]{2}|com|net|org|edu|gov|info|biz|dev|app|cloud|tech|site|online|shop|store|xyz|internal|local|lan|corp)$/i;
/** Endings of two letters that mostly belong to a file, or to a field as in `user.id`. */
const fileEnding = /^([jt]s|db|gz|md|sh|py|id)$/i;

/** Null: the value has no known form, or it is a switch, whose value only a try may find. */
export function ofSameForm(name: string, value: string): string | null {
  if (
    signsOf(value) !== undefined &&
    !isSecret(name, value) &&
    !/USER|NAME/.test(name) &&
    schemeOf(value) === ''
  )
    return value;
  if (local.test(value)) return 'localhost';
  const address = madeUpAddress(name, value);
  if (address !== null) return address;
  if (value.includes('"private_key"')) return madeUpAccount();
  const words = value.match(/[\w+/.-]{16,}/g) ?? [];
  if (value !== '' && (isSecret(name, value) || words.some(looksRandom)))
    return madeUpKey(name, value) ?? madeUp(name, value);
  if (/^\d{1,12}$/.test(value)) return ofSameSize(name, value);
  const form = forms.find(({ pattern }) => pattern.test(value));
  return form === undefined || form === switchForm ? null : form.samples[0];
}

/** A cost, a limit and a time differ in their size. Two ports must not become one. */
function ofSameSize(name: string, digits: string): string {
  if (digits.length === 2) return Number(digits) <= 16 ? '10' : '60';
  return String(4 * 10 ** (digits.length - 1) + (name.includes('_PORT') ? crc32(name) % 100 : 0));
}

/** For a pattern of the project's code, such as that of its models: a new one for the same sources. */
export function ofSameFiles(value: string, sources: readonly string[]): string | null {
  const stem = /^(?:\.\/)?\w+\/([\w./-]*\*[\w./*-]*?)\.?(?:[jt]s|\{.*\})$/.exec(value)?.[1];
  if (stem === undefined) return null;
  const pattern = ignore({ ignorecase: false, allowRelativePaths: true }).add(`**/${stem}.*`);
  const [first, ...others] = sources.filter((file) => pattern.ignores(file));
  if (first === undefined) return null;
  let folder = posix.dirname(first);
  while (folder !== '.' && !others.every((file) => file.startsWith(`${folder}/`)))
    folder = posix.dirname(folder);
  return `${folder}/**/*${stem.split('*').at(-1)}${posix.extname(first)}`;
}

/** Whether a value is more than a text, as `8080` is, and `your_port` is not. */
export function hasForm(value: string): boolean {
  return schemeOf(value) !== '' || local.test(value) || forms.some(({ pattern }) => pattern.test(value));
}

/** For a committed env file, whose addresses may be those of real machines. */
export function withMadeUpAddresses(variables: Variables): Variables {
  return new Map([...variables].map(([name, value]) => [name, value && withMadeUpHost(name, value)]));
}

/** For an env file that a container or a command loads. The names of containers stay. */
export function withMadeUpOutsideHosts(variables: Variables, containers: readonly Container[]): Variables {
  const isInside = (address: string): boolean => {
    const { host } = urlParts(address.trim());
    return !/[.:]/.test(host) || containers.some(({ aliases }) => aliases.includes(host));
  };
  const outside = [...variables].filter(([, value]) => value?.split(',').every(isInside) === false);
  return new Map([...variables, ...withMadeUpAddresses(new Map(outside))]);
}

/** The address of a server keeps its other parts, because it is pointed at a simulated host later. */
function withMadeUpHost(name: string, value: string): string {
  const { scheme, login, host, port, rest } = urlParts(value);
  // A list of origins often begins with that of the developer's machine.
  if (local.test(host)) return value.replace(/(?<=, ?)[^,\s]+/g, (item) => withMadeUpHost(name, item));
  // A name without a dot is that of a container, and tells which server is meant.
  if ((serverOfUrl(value) ?? serverOfVariable(name)) !== undefined && !host.includes('.')) return value;
  if (serverOfUrl(value) === undefined) return madeUpAddress(name, value) ?? value;
  return `${scheme}${login}localhost${/^\d+$/.test(port) ? `:${port}` : ''}${rest}`;
}

export function isMadeUpAddress(value: string): boolean {
  return urlParts(value).host.startsWith('made-up-');
}

/** Null: the value is no address. The host is a valid name for a `stub()`, which speaks no TLS. */
function madeUpAddress(name: string, value: string): string | null {
  const scheme = schemeOf(value);
  const server = serverOfUrl(value);
  if (server !== undefined) {
    // A program may append the name of its database.
    const [path = ''] = urlParts(value).rest.split('?');
    const database = server.holds === 'keys' ? '' : path.length > 1 ? '/app' : path;
    return `${scheme}://localhost${database}${value.includes('replicaSet=') ? '?replicaSet=' : ''}`;
  }
  const words = name.toLowerCase().match(/[a-z\d]+/g) ?? [];
  const host = ['made-up', ...words.filter((word) => !['url', 'uri', 'host'].includes(word))].join('-');
  if (scheme !== '') return `${scheme === 'https' ? 'http' : scheme}://${host}`;
  // A list of brokers or nodes becomes one address.
  const port = /^[\w.-]*[a-z.][\w.-]*:(\d+)(?:, ?[\w.:-]+)*(?:\/\S*)?$/i.exec(value)?.[1];
  if (port !== undefined) return `${host}:${ofSameForm('', port)}`;
  return value.split(/, ?/).some((item) => isHostName(name, item)) ? host : null;
}

/** `a.example.de` looks like `app.log` and `order.created`, so its ending or its variable decides. */
function isHostName(variable: string, text: string): boolean {
  if (/^(\d+\.){3}\d+(\/\S*)?$/.test(text)) return true;
  const ending = /^(?!\.env\.)(?:\*?\.)?(?:[\w-]+\.)+([a-z]{2,}|xn--[\w-]+)\.?(?:\/\S*)?$/i.exec(text)?.[1];
  if (ending === undefined) return false;
  if (isAddress(variable, text) || /(HOST|DOMAIN|ORIGIN|BROKER|NODE)S?(_?NAME)?$/i.test(variable))
    return true;
  return topLevelDomain.test(ending) && !fileEnding.test(ending);
}
