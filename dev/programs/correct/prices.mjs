/**
 * Quotes the prices of a supplier, behind a balancer. It has a cache whose entries expire by timers, and a
 * circuit breaker. While the supplier fails, it quotes older prices.
 */
import express from 'express';
import { drainOnSigterm } from './serve.mjs';

const FRESH_MS = 3_000;
const KEPT_MS = 60_000;
const FAILURES_MAX = 5;
const OPEN_MS = 2_000;

/** After several failures in a row, it lets one call through now and then, until one succeeds. */
class Breaker {
  #failures = 0;
  #openUntil = 0;

  async call(work) {
    if (this.#failures >= FAILURES_MAX) {
      if (performance.now() < this.#openUntil) throw new Error('the circuit is open');
      this.#openUntil = performance.now() + OPEN_MS;
    }
    try {
      const result = await work();
      this.#failures = 0;
      return result;
    } catch (error) {
      this.#failures += 1;
      this.#openUntil = performance.now() + OPEN_MS;
      throw error;
    }
  }
}

const breaker = new Breaker();
const cache = new Map();
/** The lookups that are under way. Requests for one article share one. */
const lookups = new Map();

async function askSupplier(article) {
  const answer = await fetch(`http://supplier/articles/${article}`, { signal: AbortSignal.timeout(2_000) });
  const body = await answer.json();
  if (!answer.ok) throw new Error(`the supplier answered ${answer.status}`);
  return body.cents;
}

async function refresh(article) {
  const attempt = () => breaker.call(() => askSupplier(article));
  const cents = await attempt().catch(attempt);
  clearTimeout(cache.get(article)?.expiry);
  const expiry = setTimeout(() => cache.delete(article), KEPT_MS).unref();
  cache.set(article, { cents, expiry, freshUntil: performance.now() + FRESH_MS });
  return cents;
}

async function priceOf(article) {
  const known = cache.get(article);
  if (known !== undefined && performance.now() < known.freshUntil)
    return { cents: known.cents, isOld: false };
  if (!lookups.has(article)) {
    const lookup = refresh(article);
    const forget = () => lookups.delete(article);
    lookups.set(article, lookup);
    lookup.then(forget, process.env.MISTAKE ? () => undefined : forget);
  }
  try {
    return { cents: await lookups.get(article), isOld: false };
  } catch (error) {
    if (known === undefined) throw error;
    return { cents: known.cents, isOld: true };
  }
}

const quotes = express();
quotes.get('/prices/:article', ({ params }, response) =>
  priceOf(params.article).then(
    (price) => response.json(price),
    (error) => response.status(503).send(error.message),
  ),
);
const server = quotes.listen(80);
// Longer than the balancer keeps an idle connection.
server.keepAliveTimeout = 65_000;
drainOnSigterm(server);
