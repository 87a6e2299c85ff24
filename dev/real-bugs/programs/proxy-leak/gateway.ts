/** Passes all requests on to the ticker. Only a fork of the package has the fix. */
import { createServer } from 'node:http';

const { default: httpProxy } = await (process.env.MENDED
  ? import('http-proxy-node16')
  : import('http-proxy'));
const proxy = httpProxy.createProxyServer({ target: 'http://ticker' });
createServer((request, response) => proxy.web(request, response, {}, () => response.destroy())).listen(80);
