/**
 * Remembers the texts that are no keys. jsonwebtoken tries each secret as an asymmetric key first, for each
 * token, and OpenSSL 3 takes a millisecond to refuse it.
 */
const TEXTS_MAX = 100;

interface Refusal {
  readonly message: string;
  /** As JSON. */
  readonly fields: string;
}

/** The first refusal is made like the later ones, so no stack shows what earlier runs have asked. */
export function rememberingRefusals<Key, Made>(create: (key: Key) => Made): (key: Key) => Made {
  const refusals = new Map<string, Refusal>();
  return new Proxy(create, {
    apply(_create, _self, [key]: [Key]) {
      if (typeof key !== 'string') return create(key);
      let refusal = refusals.get(key);
      try {
        if (refusal === undefined) return create(key);
      } catch (error) {
        // Node's own errors have other classes, and cost nothing.
        if ((error as { code?: string }).code !== 'ERR_OSSL_UNSUPPORTED') throw error;
        refusal = { message: (error as Error).message, fields: JSON.stringify(error) };
        if (refusals.size < TEXTS_MAX) refusals.set(key, refusal);
      }
      throw Object.assign(new Error(refusal.message), JSON.parse(refusal.fields));
    },
  });
}
