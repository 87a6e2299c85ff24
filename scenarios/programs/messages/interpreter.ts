/**
 * Decodes a payload, and lets the user's function `message` translate it.
 *
 * Some payloads can be taken in several ways. A write such as `01 00 0c {"op":"put"}` may be a binary message
 * whose command is JSON, or a message in JSON after a type and a length. Only the function knows, so it gets
 * all bytes first, and then the MessagePack or the JSON within them. It may throw for a form that it does not
 * expect, as `JSON.parse` does if `bytes` has more than the JSON.
 */
import { CannotRun } from '../../../sim/cannot-run.ts';
import { framedJsonIn, objectsIn, taggedIn, type Decoder } from './decode.ts';
import type { Decoded } from './decoded.ts';
import { fromBytesAlone, hasMessages, offer, translated } from './translation.ts';
import type { Passage, ReadMessage, Translation } from './translation.ts';

export interface Interpreted {
  readonly decoded: Decoded;
  readonly given: Translation;
}

/** The messages of a payload, in one way of taking it. */
type Way = readonly Interpreted[];

/** What lies within a payload: MessagePack after tags, and JSON objects. */
interface Contents {
  readonly packed: readonly Decoded[];
  readonly objects: readonly Decoded[];
}

export class Interpreter {
  readonly #decoder: Decoder;
  readonly #translate: ReadMessage | undefined;
  /** By the bytes of a JSON object: what was decided for it together with the write in which it ends. */
  readonly #ofObjects = new WeakMap<Uint8Array, Way>();

  constructor(decoder: Decoder, translate: ReadMessage | undefined) {
    this.#decoder = decoder;
    this.#translate = translate;
  }

  /**
   * Null if the payload does not count, because the objects within it do, or the write around it.
   * @throws CannotRun if the function throws for each form of the payload
   */
  read(passage: Passage, from: number, connection: string): Way | null {
    const { payload } = passage;
    if (payload.objects !== undefined) return this.#readWrite(passage, payload.objects);
    const decided = this.#ofObjects.get(payload.data);
    if (decided !== undefined) return decided.length === 0 ? null : decided;
    const all = this.#decoder.read(payload, from, connection);
    if (this.#translate === undefined || all[0]?.tag === undefined)
      return each(this.#translate, passage, all);
    const objects = framedJsonIn(payload).filter(({ json }) => json !== undefined);
    return chooseWay(this.#translate, passage, { packed: all, objects });
  }

  /** An object counts as read when the receiver has its last byte, so it stays a payload of its own. */
  #readWrite(passage: Passage, cut: readonly Uint8Array[]): Way | null {
    const { data } = passage.payload;
    const objects = objectsIn(data, cut);
    const way = chooseWay(this.#translate ?? (() => undefined), passage, {
      packed: taggedIn(data) ?? [],
      objects,
    });
    // This also holds for a write without any message, such as a length alone.
    const isOfObjects = way[0]?.decoded === objects[0];
    for (const [at, bytes] of cut.entries())
      this.#ofObjects.set(bytes, isOfObjects ? way.slice(at, at + 1) : []);
    return isOfObjects ? null : way;
  }
}

function each(translate: ReadMessage | undefined, passage: Passage, all: readonly Decoded[]): Way {
  return all.map((decoded) => ({ decoded, given: translate && translated(translate, passage, decoded) }));
}

/** The first way in which the function finds a message wins. Without one, the first for which it returns. */
function chooseWay(translate: ReadMessage, passage: Passage, { packed, objects }: Contents): Way {
  const { data: bytes } = passage.payload;
  // With one object, the function can have both: that as `json`, and its framing in `bytes`.
  const only = packed.length === 0 && objects.length === 1 ? objects[0] : undefined;
  const hasJson = only?.json !== undefined && only.bytes.length <= bytes.length;
  const whole = { bytes, json: hasJson ? only.json : undefined };
  const { given, thrown, readsBytes } = offer(translate, passage, whole);
  if (hasMessages(given) && hasJson) return [{ decoded: only, given }];
  if (hasMessages(given) && readsBytes) return [{ decoded: whole, given }];

  const inner = [packed, objects].filter(({ length }) => length > 0);
  const tried: (Way | CannotRun)[] = [];
  for (const all of inner) {
    const way = unlessRefused(() => each(translate, passage, all));
    if (!(way instanceof CannotRun) && way.some((one) => hasMessages(one.given))) return way;
    tried.push(way);
  }
  const ofBytes = hasJson ? fromBytesAlone(translate, passage, bytes) : undefined;
  if (ofBytes !== undefined) return [{ decoded: { bytes }, given: ofBytes }];

  const returned = tried.filter((way): way is Way => !(way instanceof CannotRun));
  const shown = returned.find((way) => way.every((one) => one.given === undefined));
  const prefersShown =
    shown !== undefined && shown !== returned[0] && hidesWhatItCannotDecode(translate, passage);
  const outcome = (prefersShown ? shown : returned[0]) ?? tried[0] ?? [];
  const isRefused = outcome instanceof CannotRun;
  // The function hides the whole. But its null may only say that it cannot decode the bytes.
  const hides = (): boolean => isRefused || (hasJson && !hidesWhatItCannotDecode(translate, passage));
  if (readsBytes && given !== undefined && hides()) return [{ decoded: whole, given }];
  if (!isRefused) return outcome;
  if (!readsBytes) throw outcome;
  if (thrown === undefined) return each(undefined, passage, inner[0] ?? []);
  const message = `${outcome.message} For all ${bytes.length} bytes that were sent, it threw ${thrown}.`;
  throw new CannotRun(outcome.code, message, outcome.next);
}

/** No decoder accepts an empty message. */
function hidesWhatItCannotDecode(translate: ReadMessage, passage: Passage): boolean {
  return offer(translate, passage, { bytes: Buffer.alloc(0) }).given !== undefined;
}

function unlessRefused(ask: () => Way): Way | CannotRun {
  try {
    return ask();
  } catch (error) {
    if (error instanceof CannotRun) return error;
    throw error;
  }
}
