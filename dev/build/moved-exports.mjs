/**
 * The main entry exports all of `stormglass/properties`, because released programs import it from there.
 * This marks the names that it does not list itself, so that editors point to their own entry. The bundler
 * of declarations drops comments on exports, so the source cannot do that.
 */

const tag = '/** @deprecated Import it from `stormglass/properties`. */';
const exportList = /^(export (?:type )?\{)([^}]*)\}/gm;

/** `a` of `a`, and `b` of `a as b`. */
const exportedName = (specifier) => specifier.trim().split(' ').at(-1);

const namesIn = (declarations) =>
  [...declarations.matchAll(exportList)].flatMap(([, , list]) => list.split(',').map(exportedName));

/**
 * @param source the declarations of the main entry, before bundling
 * @param main the same after bundling
 * @param properties the bundled declarations of `stormglass/properties`
 */
export function markMovedExports({ source, main, properties }) {
  const listed = new Set(namesIn(source));
  const moved = new Set(namesIn(properties).filter((name) => !listed.has(name)));
  const marked = (specifier) => (moved.has(exportedName(specifier)) ? `\n${tag}\n${specifier}` : specifier);
  return main.replaceAll(exportList, (_, head, list) => `${head}${list.split(',').map(marked).join(',')}}`);
}
