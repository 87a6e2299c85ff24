// Sends the requests for the real provider to its stub.
const original = globalThis.fetch;

globalThis.fetch = (input, init) => {
  // A request with `keepalive` could not pass its body on to another one.
  const request = new Request(new Request(input, init), { keepalive: false });
  return original(new Request(request.url.replace('https://api.stripe.com', 'http://stripe'), request));
};
