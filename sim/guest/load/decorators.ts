/** Makes the decorators in Babel's code do what those of TypeScript do. */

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
