// This program leaves a context, a hook, a listener and a wrapped method behind, as web frameworks and
// tracers do.
import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { EventEmitter } from 'node:events';

const context = new AsyncLocalStorage();
let resources = 0;
createHook({ init: () => void (resources += 1) }).enable();
const { emit } = EventEmitter.prototype;
EventEmitter.prototype.emit = function (...args) {
  return emit.apply(this, args);
};
process.on('warning', () => {});
context.run({ id: 1 }, async () => {
  for (let i = 0; i < 500; i += 1) await null;
  console.log(context.getStore().id, resources > 0);
});
