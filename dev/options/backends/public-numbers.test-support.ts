/** Asks the compiler where the exported functions and classes of a module take numbers. */
import assert from 'node:assert';
import ts from 'typescript';

export interface PublicNumber {
  /** The source of the entry, and the name of its export. */
  readonly file: string;
  readonly callee: string;
  /** The way from the list of arguments to the number. */
  readonly path: readonly (string | number)[];
  /** The name of the innermost option or parameter. */
  readonly name: string;
  /** It is one end of a range [min, max]. */
  readonly isEnd: boolean;
}

type Place = Pick<PublicNumber, 'path' | 'name' | 'isEnd'>;

/** In a path, it stands for a key that the user chooses. It is also the name of the first host. */
const ANY_KEY = 'n0';

/** @param opaque the names of the types that hold no options */
export function publicNumbers(files: readonly string[], opaque: readonly string[]): readonly PublicNumber[] {
  const program = ts.createProgram(files, {
    module: ts.ModuleKind.NodeNext,
    strict: true,
    types: [],
    lib: ['lib.esnext.d.ts'],
  });
  const checker = program.getTypeChecker();
  const isOurs = ({ declarations = [] }: ts.Symbol): boolean =>
    !declarations.some((one) => one.getSourceFile().fileName.includes('/node_modules/'));

  function numbersIn(type: ts.Type, at: Place, outer: readonly ts.Type[]): readonly Place[] {
    if (type.flags & ts.TypeFlags.NumberLike) return [at];
    const symbol = type.aliasSymbol ?? type.getSymbol();
    if (outer.includes(type) || opaque.includes(symbol?.name ?? '') || type.isClass()) return [];
    const seen = [...outer, type];
    if (type.isUnion()) return type.types.flatMap((one) => numbersIn(one, at, seen));
    if (!(type.flags & (ts.TypeFlags.StructuredType | ts.TypeFlags.TypeParameter))) return [];
    const isEnd = checker.isTupleType(type);
    const below = (inner: ts.Type, key: string | number, name = at.name): readonly Place[] =>
      numbersIn(inner, { path: [...at.path, key], name, isEnd }, seen);
    if (isEnd || checker.isArrayType(type))
      return checker.getTypeArguments(type as ts.TypeReference).flatMap((one, i) => below(one, i));
    const ofAnyKey = type.getStringIndexType();
    return [
      ...type
        .getProperties()
        .filter(isOurs)
        .flatMap((one) => below(checker.getTypeOfSymbol(one), one.name, one.name)),
      ...(ofAnyKey === undefined ? [] : below(ofAnyKey, ANY_KEY, ANY_KEY)),
    ];
  }

  const all = files.flatMap((file) => {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    assert(module !== undefined, `${file} is a module`);
    // The type of a module has only those exports that exist at run time.
    return checker
      .getTypeOfSymbol(module)
      .getProperties()
      .flatMap((exported) => {
        const type = checker.getTypeOfSymbol(exported);
        return [...type.getCallSignatures(), ...type.getConstructSignatures()]
          .flatMap(({ parameters }) =>
            parameters.flatMap((one, i) =>
              numbersIn(checker.getTypeOfSymbol(one), { path: [i], name: one.name, isEnd: false }, []),
            ),
          )
          .map((place) => ({ file, callee: exported.name, ...place }));
      });
  });
  return [...new Map(all.map((one) => [idOf(one), one])).values()];
}

/** `scenario.0.network.lossPpm` */
export function idOf({ callee, path }: PublicNumber): string {
  return [callee, ...path].join('.');
}
