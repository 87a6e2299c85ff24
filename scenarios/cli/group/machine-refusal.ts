/** Says why Node cannot import the file of a state machine, at which line, and what to write instead. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InputError } from '../../engine/input/input-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';

/** An error as plain data, so that another process can send it. */
export interface ImportFailure {
  readonly message: string;
  readonly stack: string;
  /** The advice of an error that Stormglass has thrown, for example in `stateMachine()`. */
  readonly next?: string | undefined;
}

/** By Node's message, because most of these errors have no code. The first match counts. */
const advice: readonly (readonly [reason: RegExp, next: string])[] = [
  [
    /enum is not supported/,
    "write an object in place of the enum: const Kind = { Credit: 'credit' } as const",
  ],
  [/parameter property is not supported/, 'declare the field in the class, and assign it in the constructor'],
  [/strip-only mode/, 'write it in JavaScript; "erasableSyntaxOnly" in tsconfig.json shows all such places'],
  [
    /does not provide an export named|Named export .* not found/,
    'if that name is a type, import it as one: import { type Name }. Take a value of a CommonJS module from its default export',
  ],
  [
    /Cannot find module|Directory import/,
    "import the file by its whole name, with the ending that it has on disk: './fees.ts'",
  ],
  [
    /Cannot find package|Invalid module|Package import specifier/,
    'install that package, or write a relative path if it is an alias, because Node ignores tsconfig.json',
  ],
  [/needs an import attribute/, "add this to the import of that file: with { type: 'json' }"],
  [
    /outside a module|Unexpected token 'export'/,
    'rename that file to .mts, or set "type": "module" in its package.json',
  ],
  [
    /is not defined in ES module scope/,
    'use import in place of require, and import.meta.dirname for __dirname',
  ],
  [/Invalid or unexpected token/, 'correct the syntax. Node has no decorators, so call them as functions'],
];
const otherwise = 'change the file until Node itself can run it, without a compiler';

export function failureOf(error: unknown): ImportFailure {
  const { message = error, what = message, stack = '', next } = Object(error) as Record<string, unknown>;
  return { message: String(what), stack: String(stack), next: typeof next === 'string' ? next : undefined };
}

/** @param printed the standard error of a process that this failure has ended */
export function refusalOf(file: string, { message, stack, next }: ImportFailure, printed = ''): InputError {
  const [reason = ''] = message.split('\n');
  const place = placeOfImport(reason) ?? placeIn(`${stack}\n${printed}`);
  const fix = next ?? `try: ${advice.find(([pattern]) => pattern.test(reason))?.[1] ?? otherwise}`;
  const what = `a replica cannot load the machine ${shownPath(resolve(file))}`;
  const why = next === undefined ? `Node says: ${reason}` : reason;
  return new InputError(
    'BAD_MACHINE',
    `${what}.`,
    [place === undefined ? why : `${place}: ${why}`, fix],
    stack,
  );
}

/** The first `file:line` outside Node and Stormglass. Node puts it above the error, or into a stack frame. */
function placeIn(trace: string): string | undefined {
  const ownCode = fileURLToPath(new URL('../../../', import.meta.url));
  const places = trace.matchAll(/(?:^|\(|at (?:async )?)((?:file:|\/|[A-Z]:\\).*?):(\d+)(?::\d+\)?)?\r?$/gm);
  for (const [, name = '', line] of places) {
    const path = name.startsWith('file:') ? fileURLToPath(name) : name;
    if (!path.startsWith(ownCode)) return `${shownPath(path)}:${line}`;
  }
  return undefined;
}

/** For an import that it cannot resolve, Node names the importing file and the target, but no line. */
function placeOfImport(reason: string): string | undefined {
  const [, target, importer] = /['"](.+?)['"].* imported from (.+)$/.exec(reason) ?? [];
  if (importer === undefined || !existsSync(importer)) return undefined;
  const isTarget = ([, name = '']: RegExpMatchArray): boolean =>
    `${name}/`.startsWith(`${target}/`) || resolve(dirname(importer), name) === target;
  const lines = readFileSync(importer, 'utf8').split('\n');
  const at = lines.findIndex((line) => line.matchAll(/(?:from|import)\W*['"](.+?)['"]/g).some(isTarget));
  return shownPath(importer) + (at < 0 ? '' : `:${at + 1}`);
}
