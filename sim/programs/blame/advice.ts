/** Says what a user can do about an error of a program, as sentences and steps. */
import { withCauses } from '../../../core/text/errors.ts';
import { nearest } from '../../../core/text/nearest.ts';
import { isError } from '../../../core/text/realms.ts';
import { missingOf } from '../load/resolve.ts';
import { missingIn } from '../node/process/environment.ts';
import type { Setbacks } from '../program/setbacks.ts';
import { isOwnPort, noHost, printedLast, setbackLines } from './setback-words.ts';

/** How a program ended. */
export type Ending = 'exit' | 'assertion' | 'uncaughtException' | 'unhandledRejection';

/** The program that had the error. */
export interface Situation {
  /** The names of all hosts. */
  readonly hosts: readonly string[];
  readonly env: unknown;
  /** The last lines that the program printed. */
  readonly lastLines: readonly string[];
  readonly setbacks: Setbacks;
  readonly isListening: boolean;
  /** Whether it is a service without `restartMs`. */
  readonly lacksRestart: boolean;
  /** Lines about options of the project's compiler that the loader has not followed. */
  readonly compilerHints?: readonly string[];
}

/** Advice that follows only from the way in which a program ended, whatever its error was. */
const FOR_ENDINGS = {
  exit: ['try: restartMs: 1000 for its service, which starts it again as a supervisor would'],
  assertion: ['Nothing waited for this assertion.', 'try: await its promise'],
  rejection: [
    'Node ends a program that leaves a rejection unhandled.',
    'try: await the promise, or catch it',
  ],
};

/** Describes a server that has exited. `init app` ignores these words when it looks for hints in an error. */
export const LISTENED_ON_PORT = 'listened on port';

/** Begins the line that lists the variables which a program lacked. Reports find that line by it. */
export const MISSING_VARIABLES = 'It read variables that are not in its environment';

/** Such advice helps a program to survive a fault. It does not help one that cannot start without faults. */
export function isAdviceForEnding(line: string): boolean {
  return Object.values(FOR_ENDINGS).flat().includes(line.trim());
}

export function adviceFor(error: unknown, ending: Ending, situation: Situation): readonly string[] {
  const { hosts, lastLines, setbacks, isListening } = situation;
  const forCauses = adviceForCauses(error, hosts);
  // A server has got past what it missed while it started, and faults close the ports of others.
  const closedPorts = new Set([...setbacks.closedPorts].filter((one) => !isListening || isOwnPort(one)));
  const inVain = setbackLines({ ...setbacks, closedPorts }, hosts);
  const isLacking = setbacks.unknownHosts.size > 0 || [...closedPorts].some(isOwnPort);
  const lines = [
    ...(ending === 'exit' ? printedLast(lastLines) : []),
    ...(isLacking || forCauses.length > 0 ? [] : adviceForEnding(error, ending, situation)),
    ...forCauses,
    ...inVain,
    ...adviceForEnvironment(error, situation, forCauses.length + inVain.length > 0),
    ...(situation.compilerHints ?? []),
  ];
  return lines.filter((line, i) => line.startsWith(' ') || lines.indexOf(line) === i);
}

export function isAssertion(error: unknown): boolean {
  return isError(error) && error.name.startsWith('AssertionError');
}

function adviceForEnding(
  error: unknown,
  ending: Ending,
  { isListening, setbacks, lacksRestart }: Situation,
): readonly string[] {
  // Otherwise nothing shows that another start would go better.
  if (ending === 'exit' && lacksRestart && (isListening || setbacks.closedPorts.size > 0))
    return FOR_ENDINGS.exit;
  if (ending !== 'unhandledRejection') return [];
  return isAssertion(error) ? FOR_ENDINGS.assertion : FOR_ENDINGS.rejection;
}

/** For errors whose texts are right, but do not show the mistake. */
export function adviceForCauses(error: unknown, hosts: readonly string[]): readonly string[] {
  for (const cause of withCauses(error)) {
    const advice = adviceForOne(cause, hosts);
    if (advice.length > 0) return advice;
  }
  return [];
}

function adviceForOne(error: unknown, hosts: readonly string[]): readonly string[] {
  const {
    message = '',
    code,
    hostname,
  } = (error ?? {}) as Partial<NodeJS.ErrnoException & { hostname: string }>;
  if (/\r(?!\n)/.test(message)) {
    return [
      'This value ends with a carriage return, as each line of a file with Windows line ends does.',
      String.raw`try: text.split(/\r?\n/) where the file is read, or save the file with the line ends of Linux`,
    ];
  }
  if (error instanceof SyntaxError && message.includes('\uFEFF')) {
    return [
      'This JSON text begins with a byte order mark (BOM), which JSON.parse refuses.',
      String.raw`try: save the file without it, or JSON.parse(text.replace(/^\uFEFF/, ''))`,
    ];
  }
  if (code === 'ENOTFOUND' && typeof hostname === 'string') return adviceForHost(hostname, hosts);
  const missing = missingOf(error);
  if (missing?.alias != null) return [missing.alias];
  return missing?.package == null ? [] : [`try: npm install ${missing.package}`];
}

function adviceForHost(name: string, hosts: readonly string[]): readonly string[] {
  // A fault has taken it out of DNS.
  if (hosts.includes(name)) return [];
  const [near] = nearest(name, hosts, 1);
  return [`${noHost(name, hosts)}.`, ...(near === undefined ? [] : [`try: connect to ${near}`])];
}

/**
 * Most variables that a program misses are optional. So only one that its last words name gets advice.
 * @param isExplained whether other lines say what the program lacked
 */
function adviceForEnvironment(
  error: unknown,
  { env, lastLines, isListening }: Situation,
  isExplained: boolean,
): readonly string[] {
  const missing = missingIn(env);
  const words = new Set([...lastLines, isError(error) ? error.message : ''].join(' ').split(/\W+/));
  const named = missing.filter(({ name }) => words.has(name));
  const shown = named.length > 0 || isExplained || isListening ? named : missing;
  if (shown.length === 0) return [];
  const list = shown.map(({ name, place }) => `${name} (${place})`).join(', ');
  return [
    `${MISSING_VARIABLES}: ${list}.`,
    ...named.slice(0, 1).map(({ name }) => `try: env: { ${name}: … } for its service`),
  ];
}
