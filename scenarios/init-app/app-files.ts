/**
 * The files that `init app` writes. They are JavaScript, because a build of the application would compile
 * TypeScript beside it, and might then put its own files elsewhere.
 */
import type { App } from './app.ts';
import { quote } from './literals.ts';
import { scenarioText } from './scenario-text.ts';
import { standInFiles } from './stand-ins.ts';
import { workflowText } from './workflow-text.ts';

export interface AppFile {
  readonly path: string;
  readonly about: string;
  readonly text: string;
}

export const scenarioFile = 'app.scenario.mjs';
export const workflowFile = 'nightly.yml';

/** @param folder where they go, relative to the project; their paths are relative to it */
export function appFiles(app: App, folder: string, inRepository: string): AppFile[] {
  const { document, upAndDown } = app;
  return [
    {
      path: scenarioFile,
      about: 'the scenario: hosts, variables, load, faults',
      text: scenarioText(app, folder),
    },
    document === undefined
      ? { path: 'client.mjs', about: 'what clients do: add your calls', text: visiting(app) }
      : { path: 'client.mjs', about: 'how a client logs in: fill it in', text: loggingIn(app) },
    ...(upAndDown
      ? [{ path: 'migrate.mjs', about: 'applies your SQL migrations', text: migrating(upAndDown) }]
      : []),
    ...standInFiles.filter(({ path }) => [...app.modules.values()].includes(`./${path}`)),
    {
      path: workflowFile,
      about: 'a GitHub workflow that tries new seeds each night',
      text: workflowText(app, `${folder}/${scenarioFile}`, inRepository),
    },
  ];
}

function visiting({ url, firstPath }: App): string {
  return `// Export a function for each thing that your users do, and name it in calls() of the scenario.
// Calls that write find the most bugs.
const base = ${quote(url)};

export async function visit() {
  const answer = await fetch(base + ${quote(firstPath)}, { redirect: 'manual' });
  await answer.text();
  if (answer.status >= 500) throw new Error(\`status \${answer.status}\`);
  return answer.status;
}
`;
}

function loggingIn({ url }: App): string {
  return `// Each client calls login() once. The headers that it returns go with all its calls.
export async function login({ client }) {
  const account = { email: \`user\${client}@example.com\`, password: 'Long-enough-1' };
  // Put in your routes:
  // await post('/auth/register', account);
  // const { token } = await post('/auth/login', account);
  // return { headers: { authorization: \`Bearer \${token}\` } };
  return { headers: {} };
}

async function post(path, body) {
  const answer = await fetch(${quote(url)} + path, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  const text = await answer.text();
  if (!answer.ok) throw new Error(\`status \${answer.status}: \${text}\`);
  return text === '' ? {} : JSON.parse(text);
}
`;
}

function migrating({ folder, driver, host }: NonNullable<App['upAndDown']>): string {
  const url = quote(`postgres://app@${host}/app`);
  const [connect, query] =
    driver === 'pg'
      ? [`new pg.Client(${url});\nawait database.connect()`, 'query']
      : [`postgres(${url}, { max: 1 })`, 'unsafe'];
  return `// Applies each migration, without its part that undoes it.
import { readdirSync, readFileSync } from 'node:fs';
import ${driver} from '${driver}';

const folder = ${quote(folder)};
const database = ${connect};
const files = readdirSync(folder).filter((file) => file.endsWith('.sql'));
for (const file of files.sort((a, b) => parseInt(a) - parseInt(b))) {
  const text = readFileSync(\`\${folder}/\${file}\`, 'utf8');
  await database.${query}(text.split(/^-- ?(?:migrate:down|\\+\\w+ down|down migration)/im)[0]);
}
await database.end();
`;
}
