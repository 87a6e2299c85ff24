/** Lets `init app` refuse at once a project that cannot be simulated, such as one that needs Bun. */
import type { Signs } from '../../../sim/programs/servers/index.ts';
import type { Variables } from '../../programs/project/env-files.ts';
import { packagesOf } from '../../programs/project/manifest.ts';
import type { Reading } from './read-app.ts';
import { isDatabase, otherDatabases, serverKinds, signsOf } from './server-kinds.ts';
import { kindsWithClient } from './servers.ts';

/** @returns one sentence. If the files leave a doubt, the tries decide */
export function whyCannotRun(reading: Reading, given: Variables): string | undefined {
  const { manifest, sources, prisma } = reading;
  const packages = packagesOf(manifest);
  const startsBun = /\bbun\b/.test(`${manifest.scripts['start']} ${manifest.scripts['dev']}`);
  const needsBun = sources.first(/\bBun\.\w|from ['"](bun(:\w+)?|elysia|hono\/bun)['"]/);
  if (startsBun && (needsBun || !sources.first(/\b(listen|serve)\(/)))
    return 'This application needs Bun, and Stormglass runs only programs for Node.';
  if (prisma?.refusal !== undefined) return prisma.refusal;
  const inCode = sources.all(/(?:\b(?:client|dialect|type): ['"]|['"]node:(?=sqlite))([\w-]+)/g);
  const ours: readonly Signs[] = serverKinds.filter(isDatabase);
  const hasOurClient = [...kindsWithClient(packages, sources)].some(isDatabase);
  const clients = otherDatabases
    .filter((signs) => Object.keys(manifest.dependencies).some((name) => signs.package.test(name)))
    .filter(({ use }) => use === undefined || sources.first(use));
  const named = (values: readonly (string | null | undefined)[]): Signs | undefined =>
    [...ours, ...otherDatabases].find((signs) => values.some((value) => signsOf(value ?? null) === signs));
  // The client of a hosted database may take the address of a simulated one.
  const hosted = clients[0]?.isHosted === true ? clients[0] : undefined;
  const chosen = named([...given.values()]) ?? named(inCode.map(({ groups }) => groups[0]));
  const used = hasOurClient ? clients.find((signs) => signs === chosen) : (hosted ?? chosen ?? clients[0]);
  if (used === undefined || ours.includes(used)) return undefined;
  const simulated = ours.map(({ title }) => title);
  return `This application keeps its data in ${used.title}, and Stormglass simulates only ${simulated.join(' and ')}.`;
}
