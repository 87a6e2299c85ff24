/** For `show --emit script`: joins the data of a race and the code that it needs into one standalone file. */
import { literal } from '../../../engine/replay/vitest-text.ts';
import type { ScriptRace } from './race-data.ts';
import { readPart } from './read-part.ts';

const PARTS = 'scenarios/backends/atomic/script/parts';
const IMPORT = /^import (?:\{ (.*) \}|(\w+)) from '(.*)';\n+/gm;
const HEAD = `// Shows a race on real servers, with only Node 20 or newer. Run it without flags to see what it needs.
// It sends A and B in both orders. Then a proxy before the database holds A while B runs.
// Exit codes: 1 the race has happened · 0 it has not · 2 no verdict.
// prettier-ignore`;
/** The others share a line. */
const OWN_LINES = ['finding', 'accounts', 'logins', 'earlier', 'pair', 'hold', 'reads', 'variables', 'notes'];

/** @param finding its message. Texts of users stand only in string literals */
export function scriptText(finding: string, race: ScriptRace): string {
  const parts = partsOf(race).map(readPart);
  const code = parts.map((text) => text.replace(IMPORT, '').replace(/^export /gm, ''));
  return `${HEAD}\n${dataOf({ finding, ...race })}\n${importsOf(parts)}\n${code.join('')}`;
}

function partsOf({ server, reads, dates }: ScriptRace): readonly string[] {
  const queried = [...new Set(reads.flatMap((read) => read.server ?? []))];
  const ofServer = (part: string) => (name: string) => `sim/programs/servers/${name}/script-${part}.mjs`;
  const queries = queried.map(ofServer('query'));
  const isImported = (file: string): boolean => queries.some((one) => readPart(one).includes(`'./${file}'`));
  return [
    ...['values.mjs', 'proxy.mjs', ...['query.mjs', 'scram.mjs'].filter(isImported)].map(
      (file) => `${PARTS}/${file}`,
    ),
    ...[...new Set([server, ...queried])].map(ofServer('proxy')),
    ...queries,
    ...(dates === undefined ? [] : [`${PARTS}/dates.mjs`]),
    `${PARTS}/main.mjs`,
  ];
}

/** One line for each module of Node. */
function importsOf(parts: readonly string[]): string {
  const all = parts
    .flatMap((text) => [...text.matchAll(IMPORT)])
    .filter(([, , , from]) => from?.startsWith('node:'));
  const lines = [...Map.groupBy(all, ([, , , from]) => from)].map(([from, imports]) => {
    const names = [...new Set(imports.flatMap(([, named]) => named?.split(', ') ?? []))].sort();
    return `import ${imports[0]?.[2] ?? `{ ${names.join(', ')} }`} from '${from}';\n`;
  });
  return lines.join('');
}

/** Each request has one line. The script prints the variables, so one line will do for them. */
function dataOf(race: object): string {
  const entries = Object.entries(race);
  const lines = entries
    .filter(([name]) => OWN_LINES.includes(name))
    .flatMap(([name, value]: [string, unknown]) =>
      Array.isArray(value) && value.length > 1 && name !== 'variables'
        ? [`  ${name}: [`, ...value.map((one) => `    ${codeOf(one)},`), '  ],']
        : [`  ${name}: ${codeOf(value)},`],
    );
  const rest = codeOf(Object.fromEntries(entries.filter(([name]) => !OWN_LINES.includes(name))));
  return ['const race = {', ...lines, `  ${rest.slice(2, -2)},`, '};\n'].join('\n');
}

function codeOf(value: unknown): string {
  if (typeof value === 'string') return literal(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(codeOf).join(', ')}]`;
  const fields = Object.entries(value).map(
    ([name, one]) => `${/^[a-z$][\w$]*$/i.test(name) ? name : literal(name)}: ${codeOf(one)}`,
  );
  return `{ ${fields.join(', ')} }`;
}
