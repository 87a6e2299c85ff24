/**
 * Reads the append-only file when the server starts. It checks a damaged file as Redis does: a missing end is
 * cut off, anything else is refused.
 */
import fs from 'node:fs';
import { basename } from 'node:path';
import { ProtocolError, Requests } from '../requests.ts';

/** The file is damaged before its end. The message is that of Redis. */
export class DamagedFile extends Error {}

/** The start of a command. A file, unlike a connection, has no commands as plain text, and no empty ones. */
const START = /\*(?:[1-9]|$)/y;

/**
 * Runs the commands of the file. Removes an incomplete command or transaction at the end.
 * @param replay runs a command. @returns whether there is such a command
 * @returns the remaining size
 * @throws DamagedFile
 */
export function load(path: string, replay: (words: string[]) => boolean): number {
  const text = fs.readFileSync(path, 'latin1');
  const run = (words: string[]): void => {
    if (!replay(words))
      throw new DamagedFile(`Unknown command '${words[0]}' reading the append only file ${basename(path)}`);
  };
  let whole = 0;
  let transaction: string[][] | null = null;
  for (const { words, end } of commandsOf(text, basename(path))) {
    const name = words[0]!.toUpperCase();
    if (name === 'MULTI') transaction ??= [];
    else if (name === 'EXEC') {
      transaction?.forEach(run);
      transaction = null;
    } else if (transaction !== null) transaction.push(words);
    else run(words);
    if (transaction === null) whole = end;
  }
  if (whole < text.length) {
    // eslint-disable-next-line no-console
    console.warn(`The append-only file ends within a command: ${text.length - whole} bytes were cut off.`);
    fs.truncateSync(path, whole);
  }
  return whole;
}

/** @param name the file's name, for the error. @yields each whole command, and where it ends */
function* commandsOf(
  text: string,
  name: string,
): Generator<{ readonly words: string[]; readonly end: number }> {
  const requests = new Requests();
  requests.add(text);
  try {
    for (let end = 0; end < text.length; end = text.length - requests.left) {
      START.lastIndex = end;
      if (!START.test(text)) throw new ProtocolError('no command');
      const words = requests.next();
      if (words === null) return;
      yield { words, end: text.length - requests.left };
    }
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new DamagedFile(
      `Bad file format reading the append only file ${name}: make a backup of your AOF file, then use ./redis-check-aof --fix <filename.manifest>`,
    );
  }
}
