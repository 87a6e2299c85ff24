// A shop whose code has the provider's real address.
import { createServer } from 'node:http';

createServer(async (request, response) => {
  const body = new URLSearchParams({ amount: '250', 'metadata[order]': request.url!.slice(1) });
  try {
    const charge = await fetch('https://api.stripe.com/v1/charges', { method: 'POST', body });
    response.writeHead(charge.status).end(await charge.text());
  } catch {
    response.writeHead(502).end();
  }
}).listen(80);
