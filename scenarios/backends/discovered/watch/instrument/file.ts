/** The source file that is being instrumented, and helpers that insert calls of probes into it. */
import type { AnyNode } from 'acorn';
import { PROBES } from '../../../../../sim/programs/index.ts';
import type { Probes } from '../probes.ts';
import type { Edits } from './edits.ts';

export interface File {
  readonly text: string;
  readonly edits: Edits;
  /** A new number, for which the line of this node is kept. */
  numberFor(node: AnyNode): number;
}

/** The nodes around a node. The nearest comes last. */
export type Parents = readonly AnyNode[];

/** The beginning of a call. The blank parts it from a keyword: `return(a).b`. */
export function probe(name: keyof Probes): string {
  return ` ${PROBES}.${name}(`;
}

/** Passes the value of a node through a probe that returns its first argument. */
export function pass(file: File, node: AnyNode, name: keyof Probes, ...more: readonly unknown[]): void {
  const rest = more.map((one) => `, ${literal(one)}`).join('');
  const isList = node.type === 'SequenceExpression';
  file.edits.wrap(node, probe(name) + (isList ? '(' : ''), `${isList ? ')' : ''}${rest})`);
}

/** The engine counts two characters as ends of lines that JSON does not escape. */
export function literal(value: unknown): string {
  return JSON.stringify(value).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029');
}

export function bare(node: AnyNode): AnyNode {
  if (node.type === 'ParenthesizedExpression' || node.type === 'ChainExpression')
    return bare(node.expression);
  return node;
}
