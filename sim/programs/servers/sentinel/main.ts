import process from 'node:process';
import { listen } from './listen.ts';

await listen(process.argv.slice(2));
