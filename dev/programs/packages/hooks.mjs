// It leaves all that it uses on: contexts, hooks, channels. None of that may reach the next run.
import { AsyncLocalStorage, AsyncResource, createHook, executionAsyncId } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';

const made = { PROMISE: 0, Timeout: 0, order: 0 };
const hook = createHook({ init: (_id, type) => void (type in made && (made[type] += 1)) }).enable();
const context = new AsyncLocalStorage();
context.enterWith({ id: 'main' });
subscribe('orders', (order, name) => console.log(name, order));

const order = new AsyncResource('order');
console.log(order.asyncId() > order.triggerAsyncId(), order.triggerAsyncId() === executionAsyncId());
for (let i = 0; i < 10; i += 1) await null;
order.runInAsyncScope(() => console.log(context.getStore(), executionAsyncId() === order.asyncId()));
hook.disable();
console.log(made.PROMISE >= 10, made.order);
hook.enable();
