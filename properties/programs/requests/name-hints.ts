/**
 * Guesses that `atomicCalls()` makes from the names in a program. Most of them only order the work, because
 * a name should decide neither what is tried nor what counts as a violation. A few do choose between a
 * warning and a violation (scenarios/backends/atomic/README.md lists them). Add no word here: find out what a
 * run can observe instead.
 */

/** A short walk first leaves out the calls that only write such a table. @param name of a table or a key */
export function mayBeLog(name: string): boolean {
  return /audit|(?<!cata|b|dia)logs?\b|log_|event|histor|activit|metric|analytic/.test(name);
}

/** Such a route may remove a thing by a mark. Its pairs come early. */
export function mayRemove(route: string): boolean {
  return /delete|remove|archive|cancel|leave/i.test(route);
}

/** Such a field, column or claim is tried first as the name of a row or a user. */
export function mayIdentify(field: string): boolean {
  return /(id|sub|number|email|name)$|user/i.test(field);
}

/** Logins that agree in such a claim or column are tried last as two users. */
export function mayNameAccount(field: string): boolean {
  return /^(sub|id)$|user_?id$/i.test(field);
}

export function mayLogIn(route: string): boolean {
  return /^POST .*(log-?in|sign-?in|session|token|authenticate)/i.test(route);
}

/** Such a header needs no probe. */
export function mayNameUser(header: string): boolean {
  return /token|user|api-?key|session|tenant|account|customer|actor|authorization|cookie/.test(header);
}

/** Short walks follow these values to the calls that gave them. */
export function namedIdsIn(json: string): readonly string[] {
  const named = /"(?:\w*(?:_id|Id|ID)|id|slug|code|token|key|name)"\s*:\s*"([\w-]+)"/g;
  return [...json.matchAll(named)].flatMap(([, value]) => value ?? []);
}

/* No run can observe what follows. Each list is frozen, and a warning is the least that it leaves. */

/** Whether the path of an outside POST says that it only asks. @param route `POST /search` */
export function mayOnlyAsk(route: string): boolean {
  const question =
    /^(get|list|search|query|find|lookup|check|verify|validate|status|quote|graphql|token|introspect)$/;
  const [method, ...words] = route.split(/[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])/);
  return method === 'POST' && words.some((word) => question.test(word.toLowerCase()));
}

/** The same for a service that computes its response, and keeps nothing. */
export function mayOnlyCompute(route: string): boolean {
  return /^POST .*(verif|validat|calculat|estimat|embedding|completion|translat|geocod|moderat|classif|predict|convert|\b(rates|score|oauth2?)\b)/i.test(
    route,
  );
}

/**
 * Whether a route without the method DELETE says that it only ends something, so that a repeat is harmless.
 */
export function mayOnlyEnd(route: string): boolean {
  return /log-?out|sign-?out|\bdelete| remove/i.test(route);
}

/** Whether a request follows the conventions of providers that deliver each event at least once. */
export function isNamedAsWebhook(route: string, headers: readonly string[]): boolean {
  const ofProvider = /stripe|hub-signature|shopify|svix|webhook|paddle|slack/;
  return /hook/i.test(route) || headers.some((header) => ofProvider.test(header));
}
