/** Describes how a Go program has ended, and what it has asked for in vain, in the terms of Go. */
import { stripVTControlCharacters } from 'node:util';
import { ellipsized } from '../../../core/text/cut-apart.ts';
import { CannotRun } from '../../cannot-run.ts';
import { PlacedError } from '../errors/placed-error.ts';
import type { GoBinary } from './binary.ts';
import { frameOf, packageOf, stackText, type GoFrame } from './frames.ts';

const HEADLINE = /^(panic|fatal error): ([^]*?)\n(?:\[signal .*\n)?\n(?:goroutine|runtime stack)/m;
/** The runtime prints each frame in two lines: its function with the arguments, and its file. */
const FRAME = /^(?:created by )?(\S+?)(?:\([^()]*\)| in goroutine \d+)?\n\t(.+):(\d+)(?: .*)?$/gm;

/**
 * Null if the text has no panic.
 * @param printed all that Go's runtime has printed
 */
export function panicIn(binary: GoBinary, printed: string): Error | null {
  const [, name, message] = HEADLINE.exec(printed) ?? [];
  if (name === undefined || message === undefined) return null;
  // The first goroutine is the one that has failed.
  const [stack = ''] = printed.split(/^goroutine \d+ .*\n/m).slice(1);
  const frames = [...stack.matchAll(FRAME)].map(([, called, file, line]) =>
    frameOf(binary, called!, file!, Number(line)),
  );
  const error = new Error(message.replace(/ \[recovered.*\]$/m, '').replaceAll(/\n\t?/g, ' '));
  return Object.assign(error, { name, stack: `${name}: ${error.message}${stackText(frames)}` });
}

const LAST_WORDS_MAX = 200;

/** The first line of a program's last output, without the date that the package `log` puts before it. */
export function lastWordsIn(printed: string): string {
  const [line = ''] = stripVTControlCharacters(printed).trim().split('\n');
  return ellipsized(line.replace(/^[\d/]{10} [\d:.]+ /, ''), LAST_WORDS_MAX);
}

/**
 * @param what `a child process`
 * @param frames of the call that has asked for it
 */
export function refusalOf(program: string, what: string, frames: readonly GoFrame[]): CannotRun {
  const isSystem = ({ owner, file }: GoFrame): boolean =>
    owner === 'go' || file.startsWith('golang.org/x/sys');
  const at = frames.findIndex((frame) => !isSystem(frame));
  const caller = frames[at];
  const called = frames[at - 1];
  const place = frames.find(({ owner }) => owner === 'user') ?? caller;
  const needs =
    caller === undefined || called === undefined
      ? ''
      : ` The package ${packageOf(caller)} needs it for ${called.name}.`;
  return new PlacedError(
    'UNSUPPORTED',
    { program, place: place === undefined ? null : `${place.file}:${place.line}` },
    `${what} cannot be simulated in Go.${needs}`,
    'Start the program with settings that leave this feature out.',
  );
}

/** A package that needs cgo may compile without it, and say so only when it is used. */
export function lackOfCgo(program: string, binary: GoBinary, lastWords: string): CannotRun | null {
  const packages = /\bcgo\b|CGO_ENABLED/i.test(lastWords) ? binary.packagesWithCgo() : [];
  if (packages.length === 0) return null;
  return new CannotRun(
    'UNSUPPORTED',
    `${program}: the package ${packages.join(' or ')} needs cgo, which cannot be simulated.`,
    'Replace it with a package in pure Go.',
  );
}
