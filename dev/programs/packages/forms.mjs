import { resolveObjectURL } from 'node:buffer';
import { once } from 'node:events';
import { createServer } from 'node:http';

// The server tells what it got, without the text between the parts.
const server = createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const [, boundary] = /boundary=(.*)/.exec(request.headers['content-type']);
  response.end(JSON.stringify(body.replaceAll(boundary, '·').split('\r\n')));
});
const { port } = (await once(server.listen(0), 'listening'), server.address());
const url = `http://localhost:${port}`;

const form = new FormData();
form.set('name', 'Zoë');
form.append('photo', new Blob(['bytes'], { type: 'image/png' }), 'me.png');
form.append('note', new File(['text'], 'a "note".txt'));
const ask = async (...request) => console.log(await (await fetch(...request)).json());
await ask(url, { method: 'POST', body: form });
await ask(new Request(url, { method: 'POST', body: form }));
server.closeAllConnections();
server.close();

const parsed = await new Response(form).formData();
for (const [name, value] of parsed) {
  const { name: file, lastModified } = value;
  console.log(name, typeof value === 'string' ? value : [file, Math.abs(lastModified - Date.now()) < 60_000]);
}
const object = URL.createObjectURL(new Blob(['data'], { type: 'text/plain' }));
console.log(object.replace(/[\da-f-]{36}$/, '…'), await resolveObjectURL(object).text());
const answer = await fetch(object);
console.log(answer.status, answer.headers.get('content-type'), await answer.text());
URL.revokeObjectURL(object);
console.log(resolveObjectURL(object), await fetch(object).catch(({ message }) => message));
