import { createReadStream, createWriteStream } from 'node:fs';
import { mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import express from 'express';

const folder = await mkdtemp(join(tmpdir(), 'files-'));
await writeFile(join(folder, 'page.html'), '<h1>Tea</h1>');
await writeFile(join(folder, 'digits.txt'), '0123456789'.repeat(20_000));

const app = express();
app.put('/uploads/:name', async (request, response) => {
  const path = join(folder, request.params.name);
  await pipeline(request, createWriteStream(path, { flags: 'wx' }));
  response.status(201).json({ bytes: (await stat(path)).size });
});
app.get('/own', (_request, response) => response.sendFile(join(import.meta.dirname, 'rxjs.mjs')));
app.get('/packed', (_request, response) => {
  response.type('application/gzip');
  createReadStream(join(folder, 'digits.txt')).pipe(createGzip()).pipe(response);
});
app.get('/save', (_request, response) => response.download(join(folder, 'page.html'), 'tea.html'));
app.use(express.static(folder, { lastModified: false, etag: false }));
app.use((error, _request, response, next) => {
  if (response.headersSent) next(error);
  else response.status(error.status ?? 500).send(error.code);
});

const server = app.listen(0, async () => {
  const at = `http://localhost:${server.address().port}`;
  const ask = async (path, options) => {
    const answer = await fetch(at + path, options);
    const { status, headers } = answer;
    const text = await answer.text();
    console.log(
      status,
      headers.get('content-type'),
      headers.get('content-disposition'),
      text.length,
      JSON.stringify(text.slice(0, 40)),
    );
  };
  await ask('/page.html');
  await ask('/digits.txt');
  await ask('/digits.txt', { headers: { range: 'bytes=5-14' } });
  await ask('/own');
  await ask('/packed');
  await ask('/save');
  await ask('/uploads/new.txt', { method: 'PUT', body: 'x'.repeat(300_000) });
  await ask('/uploads/new.txt', { method: 'PUT', body: 'again' });
  await ask('/none.html');
  console.log(await readdir(folder));
  await rm(folder, { recursive: true });
  server.close(() => console.log('closed'));
  server.closeAllConnections();
});
