import { allNames, names, runProgram } from '../../programs/packages/worlds.ts';

/**
 * One line for each program that uses packages, with the trace hash of its first seed.
 * @param committed a program that needs a newer Node keeps its line from here
 */
export async function packageHashes(committed: string): Promise<string> {
  const lines: string[] = [];
  for (const name of allNames) {
    if (!names.includes(name)) {
      lines.push(`${committed.split('\n').find((line) => line.startsWith(`${name} `)) ?? name}\n`);
      continue;
    }
    const { hash } = await runProgram(name);
    lines.push(`${name} ${hash}\n`);
  }
  return lines.join('');
}
