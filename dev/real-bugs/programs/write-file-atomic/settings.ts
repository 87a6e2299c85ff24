/** Reads its settings at the start, and replaces the file at each change. An atomic write leaves the old file or the new one. */
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import writeFileAtomic from 'write-file-atomic';

const file = 'settings.json';
const settings: { volume?: number } = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

createServer((request, response) => {
  settings.volume = Number(request.url!.slice(1));
  writeFileAtomic(file, JSON.stringify(settings), (error?: Error) =>
    response.writeHead(error ? 500 : 200).end(),
  );
}).listen(80);
