/**
 * Who sent what to whom in a step of a story. A diagram shows that as an arrow, so its text does not name the
 * hosts again. Stored result documents have only the text of a step, so this reads the text.
 */
import { hostName, type RunHosts } from '../../properties/run/hosts.ts';
import type { DiagramStep } from './sequence-diagram.ts';

export interface Spoken {
  /** Null: nothing was sent, and the text is a note. */
  readonly from: number | null;
  /** Null: no host in particular. */
  readonly to: number | null;
  /** As Mermaid writes it: a request, an answer, or a message that was lost. Default: a request. */
  readonly arrow?: '->>' | '-->>' | '-x';
  readonly text: string;
}

/**
 * `answered shop: GET price → 100`, `got from client-1, sent at 3.148 s: POST /pay`,
 * `sent n1 a message that was lost: append`
 */
const said = /^(answered|sent|got from|heard from) ([^\s:,]+)([^:]*): (.+)$/;
/** `appended entry 8 (term 3), on append from n0` */
const caused = /^(.*), on (\S+) from (\S+)$/;
/**
 * `ran for client-2: SELECT …`, `read cart:1 for client-2: GET cart:1`: what a server did with data on a
 * request
 */
const carriedOut = /^(ran|read .+|changed .+|committed) for \S+/;

export function spokenIn({ node, text, message }: DiagramStep, run: RunHosts): Spoken {
  const note = { from: null, to: node, text };
  if (node === null) return note;
  const [, verb, name = '', how = '', words = ''] = said.exec(text) ?? [];
  const other = hostNamed(name, run);
  if (other !== null) {
    if (verb === 'got from' || verb === 'heard from') return { from: other, to: node, text: words };
    const arrow = /\blost\b/.test(how) ? '-x' : verb === 'answered' ? '-->>' : '->>';
    return { from: node, to: other, arrow, text: words };
  }
  if (message === undefined) return note;
  const { from, label } = message;
  const answer = /^was answered: (.*)$/.exec(text)?.[1];
  if (answer !== undefined) return { from, to: node, arrow: '-->>', text: answer };
  if (label === 'request' && carriedOut.test(text)) return { from, to: node, text };
  // A program's reaction to a message is its own affair: the message is a step of the story if it matters.
  if (run.hostNames !== undefined) return note;
  const [, did = text] = caused.exec(text) ?? [];
  return { from, to: node, text: `${label} → ${did}` };
}

function hostNamed(name: string, run: RunHosts): number | null {
  if (run.hostNames !== undefined) {
    const host = run.hostNames.indexOf(name);
    return host < 0 ? null : host;
  }
  const [, kind, number] = /^([nc])(\d{1,6})$/.exec(name) ?? [];
  const host = kind === 'c' ? run.servers + Number(number) : Number(number);
  return kind !== undefined && hostName(host, run) === name ? host : null;
}
