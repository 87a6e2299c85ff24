/** Sweeps every second, and tells how often it has. */
import { createServer } from 'node:http';
import { CronJob } from 'cron';

let sweeps = 0;
new CronJob('* * * * * *', () => void (sweeps += 1)).start();

createServer((_request, response) => response.end(String(sweeps))).listen(80);
