/** The scenario file that `init raft` writes. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { withLf } from '../../../sim/platform/line-ends.ts';
import type { RaftReplica } from '../own-raft/options.ts';
import { fields, indented, key, list, object, quote } from '../project/literals.ts';
import type { RaftTry } from './contract.ts';

/** @param folder of the file, within the project */
export function scenarioText(options: RaftTry['options'], folder: string): string {
  const { write, read, client, electionMs, startMs, durationMs, crashes, node } = options;
  const pathOf = (file: string): string => quote(posix.relative(folder, file).replace(/^(?!\.\.\/)/, './'));
  const replicaOf = ({ run, args = [], env = {}, envFiles = [], port }: RaftReplica): string =>
    object([
      `run: ${pathOf(run)}`,
      ...(args.length > 0 ? [`args: ${list(args.map(quote))}`] : []),
      ...(Object.keys(env).length > 0 ? fields([['env', env]]) : []),
      ...(envFiles.length > 0 ? [`envFiles: ${list(envFiles.map(pathOf))}`] : []),
      ...(port === undefined ? [] : [`port: ${port}`]),
    ]);
  const lines = [
    'replicas: {',
    ...Object.entries(options.replicas).map(([host, replica]) =>
      indented(`${key(host)}: ${replicaOf(replica)},`),
    ),
    '},',
    'sharedLocalhost: true, // localhost:PORT reaches the replica that listens on PORT',
    write !== undefined && `write: ${quote(write)},`,
    read !== undefined && `read: ${quote(read)},`,
    client !== undefined && `client: ${pathOf(client)},`,
    `electionMs: ${electionMs}, // faults and timeouts are multiples of this`,
    startMs !== undefined && `startMs: ${startMs}, // the time until the first leader`,
    durationMs !== undefined &&
      `durationMs: ${durationMs}, // shorter than usual, because the replicas are busy even without clients`,
    `crashes: ${crashes}, // ${crashes ? 'the replicas read their state back from a disk' : 'set it to true once the replicas keep their state on a disk'}`,
    node !== undefined && `node: ${node},`,
  ].filter((line) => line !== false);
  const body = `import { raftScenario } from 'stormglass';\n\nexport default raftScenario({\n${indented(lines.join('\n'))}\n});\n`;
  return headOf(body) + body;
}

/** Whether `init raft` has written this text, and nobody has changed it. */
export function isUnchanged(given: string): boolean {
  const text = withLf(given);
  const body = text.slice(text.indexOf('\n') + 1);
  return text === headOf(body) + body;
}

function headOf(body: string): string {
  const sum = createHash('sha256').update(body).digest('hex').slice(0, 8);
  return `// Written by stormglass init raft, which replaces this file only while it is unchanged (${sum}).\n`;
}
