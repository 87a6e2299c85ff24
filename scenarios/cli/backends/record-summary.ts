/** Says what `stormglass record` has written, what it has replaced, and what it has left out. */
import { group } from 'd3-array';
import { visibleInLine } from '../../../core/text/visible.ts';
import { counted, exact, hanging } from '../../../reports/words/figures.ts';
import type { Cleaned } from '../../backends/recorded/clean.ts';
import { journeysOf } from '../../backends/recorded/journeys.ts';
import { leftoversOf } from '../../backends/recorded/leftovers.ts';
import { scriptOf } from '../../backends/recorded/script.ts';
import type { Origin } from '../../backends/recorded/secrets.ts';
import type { Reason, Selection } from '../../backends/recorded/select.ts';
import type { Secrets, Signed, SignedHeader } from '../../backends/recorded/signatures.ts';
import { stepsOf } from '../../backends/recorded/steps.ts';
import { headersExample, missingBodies } from '../../backends/recorded/summary.ts';

export interface Written extends Pick<Secrets, 'named'> {
  readonly out: string;
  /** The same file, from the folder of the scenario. */
  readonly path: string;
  readonly selection: Selection;
  readonly unreadable: number;
  readonly signed: Signed;
  readonly clean: Cleaned;
}

type Line = readonly [head: string, text: string];

const LISTED_MAX = 8;

const singular: { readonly [reason in Reason]?: string } = {
  WebSockets: 'WebSocket',
  'streams of events': 'stream of events',
  'requests of HTTP/2': 'request of HTTP/2',
  'connections without HTTP': 'connection without HTTP',
  'bodies of more than 1 MB': 'body of more than 1 MB',
};

const madeUp: { readonly [origin in Origin]?: (names: string) => string } = {
  given: (names) => `the values that responses gave for ${names}`,
  chosen: (names) => `the values that the recording sets in ${names}`,
  password: (names) => `the passwords that the recording sets in ${names}`,
  card: (names) => `the card numbers in ${names}, by test cards`,
  refused: (names) => `the values of ${names} with which no request has succeeded`,
};

export function summaryOf(written: Written): string[] {
  const { signed, named, clean } = written;
  const { secrets, random } = leftoversOf(clean, signed.exchanges);
  const lines: readonly Line[] = [
    ...contentLines(written),
    ...listed('Missing:', missingBodies(clean.exchanges)),
    ...replacedLines(clean),
    ...signed.headers.map((one): Line => ['Signed:', signedWords(one, named)]),
    ...listed('Kept:', secrets, 'These secrets are also words of the application, so they stay there:'),
    ...listed('Look at:', random, 'These values remain. They may be secrets:'),
    ['Read it:', 'its bodies may hold other secrets, and personal data.'],
    ['Then:', `in the scenario, import recorded, and write workload: ${callOf(written)}`],
    ['', 'To keep another workload beside it, put both into combined().'],
  ];
  return lines.flatMap(([head, text]) => hanging(head.padEnd(12), visibleInLine(text)));
}

export function leftOutWords(leftOut: Selection['leftOut']): string {
  return [...leftOut]
    .map(([reason, count]) => `${exact(count)} ${(count === 1 && singular[reason]) || reason}`)
    .join(', ');
}

function contentLines({ out, selection: { kept, leftOut }, unreadable, clean }: Written): readonly Line[] {
  const steps = stepsOf(clean.exchanges);
  const operations = counted(new Set(steps.map(({ name }) => name)).size, 'operation');
  const journeys = counted(journeysOf(scriptOf(steps)).length, 'journey');
  const others = [
    leftOutWords(leftOut),
    unreadable === 0 ? '' : `${exact(unreadable)} without a request of HTTP`,
  ];
  const words = others.filter(Boolean).join(', ');
  return [
    [
      'Wrote:',
      `${out}, with ${counted(kept.length, 'request')} to ${kept[0]!.origin}: ${operations} in ${journeys}`,
    ],
    ...(words === '' ? [] : [['Left out:', words] as const]),
  ];
}

function replacedLines({ secrets, variableNames }: Cleaned): readonly Line[] {
  const byOrigin = group(secrets, ({ origin }) => origin);
  const lines = Object.entries(madeUp).flatMap(([origin, words]): Line[] => {
    const names = new Set(byOrigin.get(origin as Origin)?.map(({ name }) => name));
    return names.size === 0 ? [] : [['Made up:', words([...names].join(', '))]];
  });
  const names = variableNames.join(', ');
  const advice =
    'Each stands for a credential from outside the recording. Give it the value that works after the set-up.';
  return names === '' ? lines : [...lines, ['Variables:', `${names}. ${advice}`]];
}

function signedWords({ header, variable, isVerified }: SignedHeader, named: Secrets['named']): string {
  if (isVerified)
    return `${header} is an HMAC of the body. The replay signs each request with ${variable === undefined ? 'the secret that an earlier request has set or got' : `the ${variable} of your programs`}.`;
  const otherwise = `If it is made in another way, give recorded() ${headersExample(header)}`;
  return [...named.values()].includes(variable!)
    ? `${header} looks like an HMAC of the body. The replay signs each request with the ${variable} of your programs. ${otherwise}`
    : `${header} looks like an HMAC of the body, but no variable has its secret. Which variable of your programs has it in the scenario? Record again with --secret NAME, or give the secret as ${variable}. ${otherwise}`;
}

function callOf({ path, signed, named, clean }: Written): string {
  const unknown = signed.headers.flatMap(({ variable, isVerified }) =>
    isVerified || [...named.values()].includes(variable!) ? [] : variable!,
  );
  const names = [...clean.variableNames, ...unknown].map((name) => `${name}: '…'`);
  const options = names.length === 0 ? '' : `, { variables: { ${names.join(', ')} } }`;
  return `recorded('${path.startsWith('../') ? '' : './'}${path}'${options})`;
}

function listed(head: string, texts: readonly string[], heading?: string): readonly Line[] {
  const more = texts.length > LISTED_MAX ? [`and ${exact(texts.length - LISTED_MAX)} more`] : [];
  const items = [...texts.slice(0, LISTED_MAX), ...more];
  const all =
    heading === undefined || items.length === 0 ? items : [heading, ...items.map((one) => `· ${one}`)];
  return all.map((text, i) => [i === 0 ? head : '', text]);
}
