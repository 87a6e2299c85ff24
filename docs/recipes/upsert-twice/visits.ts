// Counts a visit, and responds with the number of documents that the page has.
import { createServer } from 'node:http';
import { MongoClient } from 'mongodb';

const pages = new MongoClient('mongodb://mongo/site').db().collection('pages');

createServer(async ({ url: path }, response) => {
  try {
    await pages.updateOne({ path }, { $inc: { visits: 1 } }, { upsert: true });
    response.end(String(await pages.countDocuments({ path })));
  } catch {
    response.writeHead(503).end();
  }
}).listen(80);
