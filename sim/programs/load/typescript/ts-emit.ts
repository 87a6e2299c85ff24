/** Lets TypeScript compile one file, with the options of its project. It checks no types. */
import assert from 'node:assert';
import type TS from 'typescript';
import { syntaxError } from '../syntax-error.ts';
import { parse, ts } from './ts-api.ts';
import { sourceFileAt } from './ts-files.ts';
import { Needs } from './ts-needs.ts';
import { optionsOf } from './tsconfig.ts';

export interface Emitted {
  readonly source: TS.SourceFile;
  readonly output: TS.SourceFile;
  /** The source map, as JSON. */
  readonly map: string;
  /** The other files on which the output depends. */
  readonly read: readonly string[];
}

/** The other options are about checks and files. */
const FOLLOWED = new Set([
  ...['experimentalDecorators', 'emitDecoratorMetadata', 'strictNullChecks', 'useDefineForClassFields'],
  ...['esModuleInterop', 'isolatedModules', 'verbatimModuleSyntax', 'alwaysStrict'],
  ...['jsxFactory', 'jsxFragmentFactory', 'jsxImportSource'],
]);

/** @throws SyntaxError */
export function emit(file: string, text: string, isModule: boolean): Emitted {
  const options = compilerOptionsOf(file, text, isModule);
  // The compiler emits nothing for a file of declarations, but a program may load all files of a folder.
  const name = file.replace(/\.d(\.[mc]?ts)$/, '.d_$1');
  const whole = isModule || optionsOf(file).moduleDetection === 'force' ? `${text}\nexport {};` : text;
  const source = parse(name, whole, isModule ? ts.ModuleKind.ESNext : ts.ModuleKind.CommonJS);
  const needs = new Needs(source, options.emitDecoratorMetadata === true);
  const library = needs.needsLibrary ? { lib: ['lib.es2022.d.ts'] } : { noLib: true };
  const program = ts.createProgram([...needs.files.keys()], { ...options, ...library }, hostOf(needs));
  const [problem] = program.getSyntacticDiagnostics(source);
  if (problem !== undefined) {
    const { line, character } = source.getLineAndCharacterOfPosition(Math.min(problem.start, text.length));
    const message = ts.flattenDiagnosticMessageText(problem.messageText, ' ');
    throw syntaxError(file, { message, line: line + 1, column: character });
  }
  const written: string[] = [];
  program.emit(source, (_, content) => written.push(content));
  const [map, code] = written;
  assert(map !== undefined && code !== undefined, `TypeScript has emitted nothing for ${file}`);
  return { source, output: parse('output.js', code), map, read: [...needs.read] };
}

function compilerOptionsOf(file: string, text: string, isModule: boolean): TS.CompilerOptions {
  const given = optionsOf(file);
  const { Preserve, NodeNext, CommonJS } = ts.ModuleKind;
  const ofScripts = /^commonjs$/i.test(given.module ?? '') ? CommonJS : NodeNext;
  return {
    esModuleInterop: ofScripts === NodeNext,
    ...Object.fromEntries(Object.entries(given).filter(([name]) => FOLLOWED.has(name))),
    module: isModule ? Preserve : ofScripts,
    // Each supported Node runs this. A lower target would hide `await` from the tracer.
    target: ts.ScriptTarget.ES2022,
    jsx: given.jsx === 'react' || /@jsx\s/.test(text) ? ts.JsxEmit.React : ts.JsxEmit.ReactJSX,
    // A file of JavaScript may import one, as it can under tsx.
    preserveConstEnums: true,
    noCheck: true,
    types: [],
    sourceMap: true,
    removeComments: true,
    suppressOutputPathCheck: true,
    newLine: ts.NewLineKind.LineFeed,
  };
}

function hostOf({ files, imports }: Needs): TS.CompilerHost {
  return {
    getSourceFile: (name) => files.get(name) ?? sourceFileAt(name),
    resolveModuleNameLiterals: (specifiers, parent) =>
      specifiers.map(({ text }) => {
        const found = imports.get(`${parent}\n${text}`);
        return {
          resolvedModule: found && { resolvedFileName: found.resolvedFileName, extension: found.extension },
        };
      }),
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    fileExists: (name) => files.has(name),
    directoryExists: () => false,
    readFile: () => undefined,
    writeFile: () => {},
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (name) => name,
    useCaseSensitiveFileNames: () => true,
    getNewLine: () => '\n',
  };
}
