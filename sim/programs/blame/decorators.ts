/** Finds out whether a decorator has failed because it was written for other options of TypeScript. */
import type TS from 'typescript';
import { ownWork } from '../../heartbeat.ts';
import { readSourceText } from '../../platform/source-map.ts';
import { nodesIn, parse, ts, withCompiler } from '../load/typescript/ts-api.ts';
import { settingsOf } from '../load/typescript/tsconfig.ts';

export interface Frame {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

interface MissingOption {
  readonly source: string;
  /** As it would stand in `tsconfig.json`. */
  readonly setting: string;
  readonly why: string;
  /** False: the failure may as well be a bug of the program. */
  readonly isCause: boolean;
}

/** V8's errors for a use of `undefined`. No `throw` of a program has these words. */
export const ABOUT_UNDEFINED = /^TypeError: Cannot (read|set|destructure) propert.*undefined/;
/** `Reflect` and `Object` refuse `undefined` as an object. reflect-metadata does so without a message. */
const NO_OBJECT = /^TypeError($|: .*(non-object|undefined or null))/;
const LEGACY = '"experimentalDecorators": true';
const METADATA = '"emitDecoratorMetadata": true';
const READS_METADATA = /['"`]design:(type|paramtypes|returntype)\b/;

/**
 * @param error as text
 * @param sources the project's TypeScript files that the failure has come through
 */
export function missingDecoratorOption(
  error: string,
  frames: readonly Frame[],
  sources: readonly string[],
): MissingOption | null {
  const [thrower] = frames;
  if (thrower === undefined) return null;
  const text = readSourceText(thrower.file) ?? '';
  const isInPackage = thrower.file.includes('/node_modules/');
  for (const source of sources.filter(hasDecorators)) {
    const { config, options } = settingsOf(source);
    const isLegacy = options.experimentalDecorators === true;
    if (READS_METADATA.test(text) && !(isLegacy && options.emitDecoratorMetadata === true)) {
      const isCause =
        (ABOUT_UNDEFINED.test(error) || isInPackage) &&
        isInFunction(thrower, (one) => READS_METADATA.test(one.getText()));
      const setting = isLegacy ? METADATA : `${LEGACY}, ${METADATA}`;
      return { source, setting, why: 'Its decorators got no metadata about types', isCause };
    }
    // TypeScript calls standard decorators from a static block, which it adds to their class.
    const at = frames.findIndex(({ name, file }) => file === source && name.includes('<static_initializer>'));
    const decorator = frames[at - 1];
    if (!isLegacy && decorator !== undefined && error.startsWith('TypeError')) {
      const isOwnThrow = error === 'TypeError' && !isInPackage;
      const isCause = !isOwnThrow && isInFunction(decorator, (one) => hasOlderSignature(one, error));
      return { source, setting: LEGACY, why: 'Its decorators were called as standard decorators', isCause };
    }
    // Only a standard decorator gets a context, which has `addInitializer` and `kind`.
    if (config === null && isLegacy && /addInitializer|DecoratorContext|\.kind\b/.test(text)) {
      const isCause = /^TypeError: .*(addInitializer is not a function|reading 'addInitializer')/.test(error);
      const setting = '"experimentalDecorators": false';
      return { source, setting, why: 'Its decorators were called in the older way', isCause };
    }
  }
  return null;
}

/**
 * An older decorator takes a target, a key and a descriptor. Called as a standard one, it gets no third
 * argument, and for a field its first one is `undefined`. The error must be about one of these two.
 */
function hasOlderSignature(decorator: TS.FunctionLikeDeclaration, error: string): boolean {
  const nodes = nodesIn(decorator);
  // A factory, such as `route` in `@route('/')`, gets the user's own arguments.
  const results = [decorator.body, ...nodes.filter(ts.isReturnStatement).map((one) => one.expression)];
  const isFactory = results.some(
    (one) => one !== undefined && isFunction(one) && ts.findAncestor(one.parent, isFunction) === decorator,
  );
  if (isFactory) return false;
  const [target, , descriptor] = decorator.parameters.map(({ name }) => name.getText());
  const isAbsent = (node: TS.Node): boolean => [target, descriptor].includes(node.getText());
  if (NO_OBJECT.test(error))
    return nodes
      .filter(ts.isCallExpression)
      .some((call) => /^(Reflect|Object)\./.test(call.getText()) && call.arguments.some(isAbsent));
  if (!ABOUT_UNDEFINED.test(error)) return false;
  const property = /'(.*?)'/.exec(error)?.[1];
  return (
    (descriptor !== undefined && property === 'value') ||
    nodes
      .filter(ts.isPropertyAccessExpression)
      .some((one) => isAbsent(one.expression) && one.name.text === property)
  );
}

/** Whether a function that contains the frame's line passes the test. */
function isInFunction({ file, line }: Frame, test: (one: TS.FunctionLikeDeclaration) => boolean): boolean {
  const search = (): boolean => {
    const source = parse(file, readSourceText(file) ?? '');
    const lineAt = (position: number): number => source.getLineAndCharacterOfPosition(position).line + 1;
    return nodesIn(source)
      .filter(isFunction)
      .some((one) => lineAt(one.getStart()) <= line && line <= lineAt(one.end) && test(one));
  };
  return ownWork(() => withCompiler(search));
}

function isFunction(node: TS.Node): node is TS.FunctionLikeDeclaration {
  return ts.isFunctionLike(node) && 'body' in node;
}

function hasDecorators(file: string): boolean {
  return /(^|[{};]|\bexport)\s*@[\w$(]/m.test(readSourceText(file) ?? '');
}
