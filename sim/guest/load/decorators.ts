/** Makes the decorators in Babel's code do what those of TypeScript do. */
import type { Node, Path } from './transform.ts';

/** The type that TypeScript notes for an enumeration is that of its values. */
const typeOfEnum = `(type) => {
  if (typeof type === 'function') return type;
  const values = Object.entries(type).flatMap(([key, value]) => (String(Number(key)) === key ? [] : [typeof value]));
  return values.every((one) => one === 'string') ? String : values.every((one) => one === 'number') ? Number : Object;
}`.replaceAll(/\s*\n\s*/g, ' ');

/** The value of a field that has decorators, but must not exist. */
export const onlyDeclared = '__onlyDeclared';

/**
 * @param code of jiti, which leaves decorated fields to a plugin that it does not have
 * @param assigns whether fields are assigned: one without a value does not exist
 */
export function withDecorators(code: string, assigns: boolean): string {
  const text = code
    // Without `reflect-metadata`, its replacement passes the class as the descriptor to a method's decorator.
    .replaceAll(') || ((t) => t)', ') || (() => {})')
    .replace(
      /(_initializerWarningHelper\((\w+), (\w+)\) \{)throw [^}]*\}/,
      '$1return $2?.initializer?.call($3);}',
    )
    .replace(
      /typeof ([\w.$]+) === "undefined" \? Object : \1(?![\w.$])/g,
      (_, name: string) => `(${typeOfEnum})(${valueOf(name)})`,
    )
    // TypeScript passes no descriptor for a field, and does not look at the result.
    .replace(
      /return (\w+)\((\w+), (\w+), (\w+)\) \|\| \4;/,
      "return 'initializer' in $4 ? ($1($2, $3, void 0), $4) : $1($2, $3, $4) || $4;",
    );
  const value = assigns ? 'null' : String.raw`function \(\) \{return ${onlyDeclared};\}`;
  const described = String.raw`(_descriptor\d*) = _applyDecoratedDescriptor\([^[]*\[[^\]]*\], \{[^}]*initializer: ${value} \}`;
  const empty = new Set([...text.matchAll(new RegExp(described, 'g'))].map(([, name]) => name));
  // The next pattern is slow, and most files have no decorators.
  if (empty.size === 0) return text;
  return text.replace(
    /[\p{ID_Continue}$]+ = _initializerWarningHelper\((_descriptor\d*), this\);/gu,
    (field, name: string) => (empty.has(name) ? '' : field),
  );
}

/** `Express.Multer.File` is only a type: even the first part of its name has no value. */
function valueOf(name: string): string {
  const [first] = name.split('.');
  return `typeof ${first} === "undefined" ? Object : ${name.replaceAll('.', '?.')} ?? Object`;
}

interface Method {
  readonly params: Parameter[];
  readonly body: { readonly body: object[] };
}

interface Parameter extends Node {
  decorators?: readonly Node[] | null;
  /** Set if it has a default value. */
  readonly left?: Parameter;
  readonly right?: Node;
  /** Set if it also declares a field. */
  parameter?: Parameter;
}

/**
 * jiti's plugin for metadata overlooks `@Query('page') page = 1`, and another one then calls that decorator
 * before the class exists. So the plugin gets such parameters without their default values.
 * @returns puts the values back
 */
export function hideDefaultValues(program: Path): () => void {
  const hidden: (() => void)[] = [];
  const isDecorated = (one: Parameter | undefined): boolean => (one?.decorators ?? []).length > 0;
  program.traverse({
    ClassMethod: ({ node }) => {
      const { params, body } = node as unknown as Method;
      for (const [i, one] of params.entries()) {
        const whole = one.parameter ?? one;
        if (whole.left === undefined || !(isDecorated(one) || isDecorated(whole.left))) continue;
        const put = (part: Parameter): void =>
          void (whole === one ? (params[i] = part) : (one.parameter = part));
        // Without a type, the parser gives them to the whole.
        if (isDecorated(whole)) [whole.left.decorators, whole.decorators] = [whole.decorators!, null];
        put(whole.left);
        // An import that only the value uses must not seem to be a type meanwhile.
        body.body.push({ type: 'ExpressionStatement', expression: whole.right });
        hidden.push(() => {
          put(whole);
          body.body.pop();
        });
      }
    },
  });
  return () => hidden.forEach((putBack) => putBack());
}

/** The decorator that jiti adds: `Reflect.metadata?.(KEY, value) || …`. */
interface Metadata extends Node {
  readonly expression?: { readonly left?: { readonly arguments?: readonly { readonly value?: unknown }[] } };
}

/** TypeScript notes no type for a class. Nest's `@Inject()` would take it for that of a parameter. */
export function dropTypeOfClass(node: { decorators?: readonly Metadata[] | null }): void {
  if (node.decorators == null) return;
  node.decorators = node.decorators.filter(
    (one) => one.expression?.left?.arguments?.[0]?.value !== 'design:type',
  );
}
