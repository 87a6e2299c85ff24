import { atomicCalls, discovered, mongodb, scenario, services, smtp } from 'stormglass';

const env = { MONGODB_URI: 'mongodb://mongo:27017/marina', SMTP_URL: 'smtp://mail:1025?ignoreTLS=true' };

export default scenario({
  name: 'marina',
  clients: 2,
  process: services({ mongo: mongodb(), mail: smtp(), api: { run: './server.mjs', ready: true, env } }),
  workload: discovered({ url: 'http://api:3000' }),
  properties: [atomicCalls()],
});
