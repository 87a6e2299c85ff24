/**
 * Names what Istanbul counts. A place is a function, a written arm of an `if` or a `?:`, or a `case`. Its
 * name is made of its code, and has no line number, so that it survives edits elsewhere in the file.
 */
import type { FileCoverageData, Location, Range } from 'istanbul-lib-coverage';
import ts from 'typescript';
import type { FileCounts, Instrumented } from './sources.ts';

export interface Place {
  readonly file: string;
  readonly line: number;
  /** Such as `remove`, `remove: if member === undefined` or `receive: case 'hello'`. */
  readonly name: string;
  /** Offsets in the source. They tell which places lie within others. */
  readonly start: number;
  readonly end: number;
  /** Where Istanbul has its counter: at the body of a function, or at the statement that has this arm. */
  readonly range: Range;
  readonly arm: number | null;
}

export interface CountedPlace extends Place {
  readonly runs: number;
}

const longestText = 70;
const textOf = (node: ts.Node): string =>
  node
    .getText()
    .replace(/\s+/g, ' ')
    .replace(/ (?=[),])/g, '')
    .slice(0, longestText)
    .trim();

/** The name of a function, or of the variable or field that holds it. */
function ownName(node: ts.Node): string | undefined {
  if (ts.isConstructorDeclaration(node)) return 'constructor';
  if (!ts.isFunctionLike(node)) return undefined;
  if (node.name !== undefined) return node.name.getText();
  const { parent } = node;
  if (ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent)) return parent.name.getText();
  if (!ts.isPropertyAssignment(parent)) return undefined;
  // The rows of a table have fields of the same names.
  const holder = parent.parent.parent;
  const isNamed = ts.isVariableDeclaration(holder) || ts.isPropertyAssignment(holder);
  return `${isNamed ? `${holder.name.getText()}.` : ''}${parent.name.getText()}`;
}

/** Puts the name of the function around a node before a text. */
function within(node: ts.Node, text: string): string {
  const around = ts.findAncestor(node.parent, (ancestor) => ownName(ancestor) !== undefined);
  return around === undefined ? text : `${ownName(around)}: ${text}`;
}

/** A `throw`, a part of one, or the function that words the message of a failed assertion. */
function onlyThrows(node: ts.Node): boolean {
  if (ts.isBlock(node) || ts.isCaseOrDefaultClause(node)) {
    const [first] = node.statements;
    if (first !== undefined && ts.isThrowStatement(first)) return true;
  }
  const isMessage = (one: ts.Node): boolean =>
    ts.isArrowFunction(one) &&
    ts.isCallExpression(one.parent) &&
    ['assert', 'defined'].includes(one.parent.expression.getText());
  return ts.findAncestor(node, (one) => ts.isThrowStatement(one) || isMessage(one)) !== undefined;
}

type Arm = readonly [node: ts.Node | undefined, text: string];

/** The arms of a branching node, in Istanbul's order. An `if` may have no second one. */
function armsOf(node: ts.Node): readonly Arm[] {
  const both = (condition: ts.Node, yes: ts.Node, no: ts.Node | undefined): Arm[] => [
    [yes, `if ${textOf(condition)}`],
    [no, `unless ${textOf(condition)}`],
  ];
  if (ts.isIfStatement(node)) return both(node.expression, node.thenStatement, node.elseStatement);
  if (ts.isConditionalExpression(node)) return both(node.condition, node.whenTrue, node.whenFalse);
  if (!ts.isSwitchStatement(node)) return [];
  return node.caseBlock.clauses.map((clause) => [
    clause,
    ts.isCaseClause(clause) ? `case ${textOf(clause.expression)}` : 'default',
  ]);
}

/** Istanbul's parser has no nodes for parentheses. */
function withoutParentheses(node: ts.Node): ts.Node {
  return ts.isParenthesizedExpression(node) ? withoutParentheses(node.expression) : node;
}

/** The places of a file in their order, except those that only throw. */
export function placesOf(file: string, source: string): readonly Place[] {
  const tree = ts.createSourceFile(file, source, ts.ScriptTarget.Latest, true);
  const positionOf = (offset: number): Location => {
    const { line, character } = tree.getLineAndCharacterOfPosition(offset);
    return { line: line + 1, column: character };
  };
  const places: Place[] = [];
  const add = (node: ts.Node, name: string, counted: ts.Node, arm: number | null): void => {
    const start = node.getStart();
    const range = { start: positionOf(counted.getStart()), end: positionOf(counted.end) };
    places.push({ file, line: positionOf(start).line, name, start, end: node.end, range, arm });
  };
  const visit = (node: ts.Node): void => {
    const body = ts.isFunctionLike(node) && 'body' in node ? node.body : undefined;
    if (body !== undefined && !onlyThrows(body))
      add(node, ownName(node) ?? within(node, textOf(node)), withoutParentheses(body), null);
    for (const [index, [arm, text]] of armsOf(node).entries())
      if (arm !== undefined && !onlyThrows(arm)) add(arm, within(arm, text), node, index);
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return places.sort((a, b) => a.start - b.start);
}

const compare = (a: Location, b: Location): number => a.line - b.line || a.column - b.column;
const isSame = (a: Range, b: Range): boolean =>
  compare(a.start, b.start) === 0 && compare(a.end, b.end) === 0;

/** The count of the first counter that fits. */
function countOf<Counter, Count>(
  counters: Readonly<Record<string, Counter>>,
  counts: Readonly<Record<string, Count>>,
  fits: (counter: Counter) => boolean,
): Count | undefined {
  const found = Object.entries(counters).find(([, counter]) => fits(counter));
  return found && counts[found[0]];
}

function runsOf(
  { range, arm }: Place,
  counters: FileCoverageData,
  { s, f, b }: FileCounts,
): number | undefined {
  if (arm !== null) {
    const types = ['if', 'cond-expr', 'switch'];
    return countOf(counters.branchMap, b, ({ type, loc }) => types.includes(type) && isSame(loc, range))?.[
      arm
    ];
  }
  const isInBody = ({ start }: Range): boolean =>
    compare(start, range.start) >= 0 && compare(start, range.end) < 0;
  // Istanbul has no counter for a private method, but one for its first statement.
  return (
    countOf(counters.fnMap, f, ({ loc }) => isSame(loc, range)) ?? countOf(counters.statementMap, s, isInBody)
  );
}

/** @throws Error if Istanbul has no counter for a place */
export function countedPlaces(
  { file, source, counters }: Instrumented,
  counts: FileCounts,
): readonly CountedPlace[] {
  return placesOf(file, source).map((place) => {
    const runs = runsOf(place, counters, counts);
    if (runs === undefined)
      throw new Error(`Istanbul has no counter for "${place.name}" at ${file}:${place.line}.`);
    return { ...place, runs };
  });
}
