import express from 'express';
import * as services from './services.mjs';

const app = express();
app.post('/forget/:name', (request, response) => {
  // forget
  if (request.params.name === '') response.end();
});
for (const [route, service] of Object.entries({ ...services, visit: services.count }))
  app.post(`/${route}/:name`, async (request, response) => {
    const result = await service(request.params.name);
    if (result === 409) response.sendStatus(409);
    else if (result === 500) response.sendStatus(500);
    else if (route === 'enter') response.cookie('ticket', result.token).end();
    else response.json(result ?? {});
  });
app.listen(80);
