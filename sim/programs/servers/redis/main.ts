import process from 'node:process';
import { listen } from './listen.ts';

// eslint-disable-next-line no-console
listen(process.argv.slice(2), () => console.log('Ready to accept connections'));
