/** Lists the headers and properties that code reads whatever the route, so that they count as no field. */

const headers = new RegExp(
  `^(?:${[
    '(?:content|accept|if|sec|access-control|x-forwarded|cf|x-b3|x-middleware|x-invoke|x-nextjs|next)-.*',
    'accept|host|origin|user-agent|referr?er|connection|keep-alive|upgrade|expect|te|trailer|range|date|via',
    'transfer-encoding|cache-control|pragma|forwarded|forwarded-for|x-forwarded|dnt|purpose|rsc|set-cookie',
    'x-real-ip|(?:x|true|x-cluster|fastly)-client-ip|x-requested-with|x-http-method-override',
    '(?:x-)?(?:request|correlation)-id|traceparent|tracestate|baggage|sentry-trace|x-no-compression',
    'x-matched-path|x-now-route-matches|x-prerender-revalidate.*|x-next-.*|x-vercel-.*|:.*',
  ].join('|')})$`,
);

export function isStandardHeader(name: string): boolean {
  return headers.test(name);
}

const ofLanguage = new Set(['then', 'toJSON', 'length', 'prototype', '__esModule']);
/** By these, packages find out what kind of value they have. */
const ofPackages = new Set([
  ...['toObject', 'toBSON', 'toHexString', 'toISOString', 'toPostgres', 'toSqlString', 'toSQL', 'toDate'],
  ...['inspect', 'nodeType', 'asymmetricMatch', 'byteLength', 'buffer', 'pipe', 'callee', 'getTime'],
  ...['isJoi', 'isImmutable', 'isSequelizeMethod', 'isRawInstance', 'isLuxonDateTime', 'instanceOfSchema'],
  ...['isMongooseArray', 'isMongooseDocumentArray', 'isMongooseBuffer', 'isFluentSchema', 'getHeaders'],
  ...['catch', 'subscribe', 'forEach', 'entries', 'get', 'set', 'append', 'undefined'],
  // Prisma looks for the digits, the exponent, the sign and the tag of a decimal.
  ...['d', 'e', 's', 'toStringTag'],
]);

export function isProbedByLanguage(key: string): boolean {
  return ofLanguage.has(key) || key in Object.prototype || /^(\$|@@|__|$)/.test(key);
}

export function isProbedByPackages(key: string): boolean {
  return isProbedByLanguage(key) || ofPackages.has(key) || key.startsWith('_');
}

/** Methods that only a list has. */
export const listMethods: ReadonlySet<string> = new Set(
  Object.getOwnPropertyNames(Array.prototype).filter((name) => !(name in String.prototype)),
);

/** The name of a file for a program that takes any, or that names it only when there is one. */
export const ANY_FILE = 'file';
