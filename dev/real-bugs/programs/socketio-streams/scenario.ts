/** Two listeners follow the messages of a server, which recovers their sessions from Redis. */
import { healthy, inSequence, production, redis, scenario, services } from 'stormglass';

const env = { MENDED: process.env.MENDED ?? '' };

export default scenario({
  name: 'socketio-streams',
  process: services({
    redis: redis(),
    news: { run: './news.ts', env },
    listener: { run: './listener.ts', replicas: 2 },
  }),
  faults: production(),
  properties: [...healthy(), inSequence()],
});
