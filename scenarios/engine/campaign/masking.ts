/** Masks the secrets in all that a worker sends, so that no report gets one. */
import type { Finding } from '../../../properties/finding.ts';
import { defined } from '../../../core/assert.ts';
import { masked } from '../secrets/mask.ts';
import type { Reply, Request } from './worker-messages.ts';
import type { RunWorker } from './worker-thread.ts';

/** The findings as the workers sent them. A timeline needs the real values to find its steps. */
const originals = new WeakMap<Finding, Finding>();

export function masking(worker: RunWorker): RunWorker {
  return {
    ask: (request, watchdogMs, onPart) =>
      worker
        .ask(withOriginal(request), watchdogMs, onPart && ((part) => onPart(masked(part))))
        .then(maskReply),
    stop: () => worker.stop(),
    release: () => worker.release(),
  };
}

function maskReply(reply: Reply): Reply {
  // Such a test runs again, so its text refers to the secrets instead.
  if (reply.type === 'test-written') return { ...reply, rule: masked(reply.rule) };
  const copy = masked(reply);
  if (copy !== reply && copy.type === 'ran' && reply.type === 'ran')
    for (const [i, finding] of reply.result.findings.entries())
      originals.set(defined(copy.result.findings[i], 'masking keeps each finding'), finding);
  return copy;
}

function withOriginal(request: Request): Request {
  if (request.type !== 'tell-seed') return request;
  return { ...request, finding: originals.get(request.finding) ?? request.finding };
}
