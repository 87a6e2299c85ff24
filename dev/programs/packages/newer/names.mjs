// Node 22
import { intoHash } from './into-hash.js';

console.log(navigator.userAgent.split('/')[0], navigator instanceof Navigator);
const text = `${process.version} ${navigator.userAgent} ${typeof Temporal} ${typeof URLPattern}`;
intoHash(text);
