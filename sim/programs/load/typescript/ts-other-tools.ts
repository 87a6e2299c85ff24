/** Lets programs run that tsx, SWC or Babel accept, where the output of `tsc` would fail. */
import type TS from 'typescript';
import { isCallOf, nodesIn, ts, variablesOf } from './ts-api.ts';
import type { Emitted } from './ts-emit.ts';
import type { Output } from './ts-output.ts';
import type { FileSettings } from './tsconfig.ts';

/** The function of a CommonJS file has these parameters. Only `var` can declare them again. */
const PARAMETERS = new Set(['require', 'module', '__filename', '__dirname']);
const EXPORT_OR_DIRECTIVE = /^(exports\.[\w$]+ = [\w$]+;$|Object\.defineProperty\(exports, |['"])/;
/** The program may also call the module or list its names, as it can after `tsc`. */
const ADD_DEFAULT = `((all) => all?.__esModule || Object(all) !== all || 'default' in all ? all : new Proxy(all, { get: (_, key) => key === 'default' ? all : all[key] }))`;

export function adaptModule(nodes: readonly TS.Node[], output: Output): void {
  for (const node of nodes) {
    // Babel refuses the older word `assert`.
    if (ts.isImportAttributes(node)) rename(output, node.getFirstToken()!, 'with');
    // `../transform.ts` takes a plain call for an import.
    if (isCallOf(node, 'require')) rename(output, node.expression, '(0, require)');
  }
}

export function adaptCommonJs(
  { source, output: root }: Emitted,
  imports: readonly TS.Statement[],
  output: Output,
  { options, hoistsImports }: FileSettings,
): void {
  // With `esModuleInterop`, the compiler itself makes a CommonJS module its own default export.
  const addsDefaults = options.esModuleInterop !== true;
  const nodes = nodesIn(root);
  for (const node of nodes.filter(ts.isMetaProperty))
    if (node.name.text === 'meta') output.replace(node, 'importMeta');
  for (const { name, parent } of variablesOf(root.statements))
    if (nodesIn(name).some((one) => PARAMETERS.has(one.getText())))
      rename(output, parent.getFirstToken()!, 'var');
  renameOwnExports(source, root, output);
  if (addsDefaults) allowDefaults(nodes, imports, output);
  adaptDynamicImports(nodes, output, addsDefaults && nodesIn(source).some(readsDefault));
  if (hoistsImports) hoistAllImports(root, imports, output);
  else hoistUsedImports(root, imports, output);
}

/** The compiled code needs the name `exports`, so a constant of the program with that name gets another. */
function renameOwnExports(source: TS.SourceFile, root: TS.SourceFile, output: Output): void {
  const isNamedSo = (node: TS.Node): node is TS.Identifier =>
    ts.isIdentifier(node) && node.text === 'exports';
  const declared = variablesOf(root.statements).filter(
    ({ parent }) => (parent.flags & ts.NodeFlags.BlockScoped) !== 0,
  );
  if (!declared.some(({ name }) => isNamedSo(name))) return;
  const starts = new Set(
    nodesIn(source)
      .filter(isNamedSo)
      .map((node) => node.getStart()),
  );
  for (const node of nodesIn(root).filter(isNamedSo)) {
    if (!starts.has(output.startOf(node) ?? -1)) continue;
    const { parent } = node;
    const isBinding = ts.isBindingElement(parent) && ts.isObjectBindingPattern(parent.parent);
    if (ts.isShorthandPropertyAssignment(parent) || (isBinding && parent.propertyName === undefined))
      rename(output, node, 'exports: $exports');
    else if (
      isBinding
        ? parent.propertyName !== node
        : isUse(node) || ts.isVariableDeclaration(parent) || ts.isParameter(parent)
    )
      rename(output, node, '$exports');
  }
}

/** `import()` has become `….then(() => require(name))`, which cannot load a module that waits. */
function adaptDynamicImports(nodes: readonly TS.Node[], output: Output, addsDefaults: boolean): void {
  for (const arrow of nodes.filter(ts.isArrowFunction)) {
    if (output.startOf(arrow) !== undefined) continue;
    const { body } = arrow;
    const call = isCallOf(body, '__importStar') ? body.arguments[0]! : body;
    if (!isCallOf(call, 'require')) continue;
    const name = call.arguments[0]?.getText() ?? '';
    const adapt = addsDefaults ? ADD_DEFAULT : '';
    output.replace(
      body,
      `jitiImport.awaits(${name}) ? jitiImport(${name}) : ${adapt}(`,
      output.tokensOf(body),
      ')',
    );
  }
}

/** The imports go behind the compiler's own first lines, which export the functions for cycles of imports. */
function hoistAllImports(
  { statements }: TS.SourceFile,
  imports: readonly TS.Statement[],
  output: Output,
): void {
  const isOfProgram = (one: TS.Statement): boolean =>
    output.startOf(one) !== undefined && !imports.includes(one) && !EXPORT_OR_DIRECTIVE.test(one.getText());
  const first = statements.find(isOfProgram);
  if (first === undefined) return;
  for (const late of imports.filter(({ pos }) => pos > first.pos)) moveBefore(first, late, output);
}

function moveBefore(statement: TS.Node, late: TS.Node, output: Output): void {
  const tokens = output.tokensOf(late).map((token) => ({ ...token, line: undefined }));
  output.insertBefore(statement, -1, tokens);
  output.replace(late);
}

/** Most tools run imports first, so a file may use a name above its import even if its tool is unknown. */
function hoistUsedImports(
  { statements }: TS.SourceFile,
  imports: readonly TS.Statement[],
  output: Output,
): void {
  const runsAtOnce = (node: TS.Node): boolean => !ts.isFunctionLike(node) && !ts.isPropertyDeclaration(node);
  const ahead = new Map(variablesOf(imports).map(({ name, parent }) => [name.getText(), parent.parent]));
  for (const statement of statements)
    for (const node of nodesIn(statement, runsAtOnce).filter(ts.isIdentifier)) {
      const late = ahead.get(node.text);
      if (late === undefined || late.pos <= statement.pos || !isUse(node)) continue;
      ahead.delete(node.text);
      moveBefore(statement, late, output);
    }
}

function isUse(node: TS.Identifier): boolean {
  return (node.parent as TS.NamedDeclaration).name !== node || ts.isShorthandPropertyAssignment(node.parent);
}

/**
 * Without `esModuleInterop`, a project's tools differ. For TypeScript 5, `import * as a` is a plain
 * `require`. For tsx, SWC and Babel, a CommonJS module is its own default. Programs for both must run.
 */
function allowDefaults(nodes: readonly TS.Node[], imports: readonly TS.Statement[], output: Output): void {
  const modules = new Set(variablesOf(imports).map(({ name }) => name.getText()));
  for (const node of nodes) {
    if (!ts.isIdentifier(node) || !modules.has(node.text) || !isAskedForDefault(node)) continue;
    const { text: name } = node;
    const text = `(${name}?.__esModule || 'default' in Object(${name}) ? ${name} : { __proto__: ${name}, default: ${name} })`;
    rename(output, node, text);
  }
}

function isAskedForDefault(node: TS.Node): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.name.text === 'default';
  if (ts.isElementAccessExpression(parent))
    return ts.isStringLiteral(parent.argumentExpression) && parent.argumentExpression.text === 'default';
  if (!ts.isVariableDeclaration(parent) || !ts.isObjectBindingPattern(parent.name)) return false;
  return parent.name.elements.some(readsDefault);
}

function readsDefault(node: TS.Node): boolean {
  if (ts.isPropertyAccessExpression(node)) return node.name.text === 'default';
  return ts.isBindingElement(node) && node.propertyName?.getText() === 'default';
}

function rename(output: Output, token: TS.Node, text: string): void {
  output.replace(
    token,
    output.tokensOf(token).map((one) => ({ ...one, text })),
  );
}
