/**
 * Names a message for arrows and timelines. A label is a name that the protocol has given, or else it shows
 * the shape of the message. It never guesses: the field `ask` of a response is not its name.
 */
import { isRecord } from '../../../core/text/plain-data.ts';

/** The fields in which protocols usually keep the name of a message, the likeliest first. */
const nameFields = ['type', 'kind', 'tag', '_tag', 't', 'op', 'cmd', 'command', 'action', 'event', 'method'];
const labelMax = 32;

/** @param describe of a codec. Its texts begin with the type of the message, unless they are JSON */
export function labelOf(message: unknown, describe: (message: unknown) => string = () => ''): string {
  const { type, message: inner } = isRecord(message) ? message : {};
  if (type === 'group' && inner !== undefined) return labelOf(inner, describe);
  const label = typeof type === 'string' ? type : (firstWordOf(describe(message)) ?? plainLabel(message));
  return label.length <= labelMax ? label : `${label.slice(0, labelMax - 1)}…`;
}

function firstWordOf(text: string): string | undefined {
  // The first word of JSON is only the name of its first field.
  return /^[{["]/.test(text) ? undefined : /[A-Za-z][\w-]*/.exec(text)?.[0];
}

function plainLabel(message: unknown): string {
  if (ArrayBuffer.isView(message)) return 'bytes';
  if (Array.isArray(message)) return typeof message[0] === 'string' ? message[0] : 'array';
  if (!isRecord(message)) return String(message);
  // An envelope, such as `{ src, dest, body }`, has the name of its content.
  const named = [message, ...Object.values(message).filter(isRecord)].map(nameIn).find(Boolean);
  return named ?? shapeOf(message);
}

function nameIn(message: Readonly<Record<string, unknown>>): string | undefined {
  const name = nameFields.map((field) => message[field]).find((value) => typeof value === 'string');
  if (name !== undefined) return name;
  const numbered = ['type', 'kind'].find((field) => typeof message[field] === 'number');
  return numbered && `${numbered} ${String(message[numbered])}`;
}

/** `{ask, ticket}`. The first text may be a name in an unusual field, so it is shown: `{is: vote, term}`. */
function shapeOf(message: Readonly<Record<string, unknown>>): string {
  const fields = Object.keys(message);
  const text = fields.find((field) => typeof message[field] === 'string');
  const others = fields.filter((field) => field !== text);
  return `{${(text === undefined ? others : [`${text}: ${String(message[text])}`, ...others]).join(', ')}}`;
}
