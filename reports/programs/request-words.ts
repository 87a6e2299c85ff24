/** Requests of programs and their answers in words. */
import type { Request } from '../../properties/programs/requests/requests.ts';
import { deliveryOf } from '../words/event-text.ts';
import { oneLine } from '../words/observation-words.ts';
import { shortRequest } from './log/shorten.ts';

const requestMax = 130;

/** @param max longer texts are cut */
export function requestWords(request: Request, max = requestMax): string {
  return shortRequest(request, max);
}

/** Null if the server gave none. */
export function answerOf({ answer }: Request): string | null {
  return answer === null ? null : oneLine(deliveryOf(answer)?.words ?? answer).trim();
}
