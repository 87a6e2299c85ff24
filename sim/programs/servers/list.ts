/** The built-in servers, one line for each. */
export { balancer } from './balancer/definition.ts';
export { group } from './group/definition.ts';
export { mongodb } from './mongodb/definition.ts';
export { postgres } from './postgres/definition.ts';
export { redis } from './redis/definition.ts';
export { sentinel } from './sentinel/definition.ts';
export { smtp } from './smtp/definition.ts';
export { stub } from './stub/definition.ts';
