/**
 * Keeps idle worker threads alive between the commands of `commands-in-turn.mjs`. A command reuses a released
 * worker until a callback of `setImmediate` stops it (`release` in `engine/campaign/worker-thread.ts`). This
 * module postpones those callbacks.
 */
const realSetImmediate = globalThis.setImmediate;
const postponed = [];

function postponing(callback, ...rest) {
  if (!String(callback).includes('released.delete')) return realSetImmediate(callback, ...rest);
  postponed.push(callback);
  return undefined;
}

/** From now on, released workers wait for the next command. */
export function holdWorkers() {
  globalThis.setImmediate = postponing;
}

/** Stops the waiting workers, and holds no further ones. */
export function stopHeldWorkers() {
  globalThis.setImmediate = realSetImmediate;
  for (const stop of postponed.splice(0)) stop();
}
