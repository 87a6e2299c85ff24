/**
 * Fields of classes in TypeScript, as its compiler orders them: first those that stand for parameters of the
 * constructor, then the others. Babel does it the other way round, so `private rows = this.db.rows` would not
 * find its `db`.
 */
import { onlyDeclared } from './decorators.ts';
import type { Node } from './transform.ts';

interface Member extends Node {
  readonly kind?: string;
  readonly static?: boolean;
  declare?: boolean;
  readonly abstract?: boolean;
  readonly computed?: boolean;
  readonly key: Node;
  value?: object | null;
  readonly params?: readonly { readonly type: string; readonly parameter?: Parameter }[];
  readonly body?: never;
}
interface Parameter {
  readonly name?: string;
  readonly left?: Parameter;
}
interface ClassBody {
  body: Member[];
}

/** @param assigns whether fields are assigned; otherwise they are defined, as those of JavaScript are */
export function arrangeFields(node: Node, isDerived: boolean, assigns: boolean): void {
  const own = node as unknown as ClassBody;
  const maker = own.body.find(({ kind }) => kind === 'constructor');
  // Babel refuses `@Column() declare name: string`. It gets a value that marks it, and is then taken out.
  const declared = own.body.filter(
    (member) => member.declare === true && (member.decorators ?? []).length > 0,
  );
  for (const member of declared) {
    member.declare = false;
    if (!assigns) member.value = named(onlyDeclared);
  }
  if (!assigns) {
    const names = (maker?.params ?? []).flatMap(({ type, parameter }) =>
      type === 'TSParameterProperty' ? [parameter!.name ?? parameter!.left!.name!] : [],
    );
    own.body.unshift(...names.map((name) => made('ClassProperty', { key: named(name), value: null })));
    return;
  }
  const calls: object[] = [];
  const members = own.body.flatMap((member): Member[] => {
    const { type, key, value, computed = false, loc } = member;
    if (type !== 'ClassProperty' || member.static === true || member.declare === true) return [member];
    const isDecorated = (member.decorators ?? []).length > 0;
    if (value == null) return isDecorated ? [member] : [];
    // The value stays on its line, and the constructor calls for it.
    const name = made('PrivateName', { id: named(`field${calls.length}`) });
    const left = made('MemberExpression', { object: made('ThisExpression'), property: key, computed });
    const assignment = made('AssignmentExpression', { operator: '=', left, right: value });
    const method = made('ClassPrivateMethod', {
      kind: 'method',
      key: name,
      params: [],
      body: block([statement(assignment)]),
      loc,
    });
    const callee = made('MemberExpression', {
      object: made('ThisExpression'),
      property: name,
      computed: false,
    });
    calls.push(statement(made('CallExpression', { callee, arguments: [] })));
    member.value = null;
    return isDecorated ? [member, method] : [method];
  });
  own.body = members;
  if (calls.length === 0) return;
  if (maker === undefined) members.push(constructorWith(calls, isDerived));
  else {
    const { body } = (maker as unknown as { readonly body: { readonly body: Node[] } }).body;
    body.splice(body.findIndex(isSuper) + 1, 0, ...(calls as Node[]));
  }
}

function constructorWith(calls: readonly object[], isDerived: boolean): Member {
  const all = named('all');
  const given = made('SpreadElement', { argument: all });
  const before = statement(made('CallExpression', { callee: made('Super'), arguments: [given] }));
  return made('ClassMethod', {
    kind: 'constructor',
    key: named('constructor'),
    params: isDerived ? [made('RestElement', { argument: all })] : [],
    body: block(isDerived ? [before, ...calls] : calls),
  });
}

function isSuper(node: Node): boolean {
  const { expression } = node as { readonly expression?: { readonly callee?: Node } };
  return expression?.callee?.type === 'Super';
}

function made(type: string, parts: object = {}): Member {
  return { type, ...parts } as Member;
}
const named = (name: string): object => made('Identifier', { name });
const statement = (expression: object): object => made('ExpressionStatement', { expression });
const block = (body: readonly object[]): object => made('BlockStatement', { body, directives: [] });
