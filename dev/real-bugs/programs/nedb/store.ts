/** Loads its documents at the start, and inserts one for each request. */
import { createServer } from 'node:http';
import Datastore from '@seald-io/nedb';
import { record } from 'stormglass/notes';

const db = new Datastore({ filename: '/data/things.db' });
await db.loadDatabaseAsync();
record('listed', { ids: (await db.findAsync({})).map(({ _id }) => _id) });

createServer(async (request, response) => {
  const id = request.url!.slice(1);
  try {
    await db.insertAsync({ _id: id, text: 'x'.repeat(60) });
    record('stored', { id });
    response.end();
  } catch (error) {
    response.writeHead(error.errorType === 'uniqueViolated' ? 409 : 500).end(String(error));
  }
}).listen(80);
