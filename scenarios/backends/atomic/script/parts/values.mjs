const ESCAPES = { '': String, json: (text) => JSON.stringify(text).slice(1, -1), url: encodeURIComponent };
export const isSuccess = (status) => /^[23]\d\d$/.test(status);
export const shapeOf = (sql) => sql.replace(/(('[^']*'|[\w$-]*\d[\w-]*)(, ?)?)+/g, '?').replace(/\s+/g, ' ');

/** `{{id}}` is a value, and `{{}}` stands for two braces. */
export const fill = (text, values) =>
  text.replace(/\{\{(\w*)\|?(\w*)\}\}/g, (_, name, how) => (name ? ESCAPES[how](values[name]) : '{{'));

export function responseOf(code, headers, body) {
  const hasErrors = /"(errors|userErrors)":\s*\[\s*\{|"errorCode":\s*"|"(ok|success)":\s*false/.test(body);
  const text = [...headers.map(([name, value]) => `${name}: ${value}`), '', body].join('\n');
  return { status: hasErrors && code < 400 ? `${code} with errors` : String(code), body, text };
}

/** A place is a path such as `items/0/id`, where `*` means all, or the two texts around a value. */
export function valuesAt({ body, text }, place) {
  if (Array.isArray(place)) return text.split(place[0], 2).flatMap((rest, i) => rest.split(place[1], i));
  const inside = (all, key) => all.flatMap((one) => (key === '*' ? Object.values(one ?? {}) : [one?.[key]]));
  const found = place.split('/').reduce(inside, /^\s*[[{]/.test(body) ? [JSON.parse(body)] : []);
  return found.map((one) => (typeof one === 'string' ? one : one == null ? '' : JSON.stringify(one)));
}

/** What a read has found, without the new names and the ids that differ from run to run. */
export function textsOf(found, { isSetOrNot }, values) {
  if (isSetOrNot) return found.map((text) => (text === '' ? 'null' : 'set'));
  const own = Object.entries(values).filter(([name, value]) => name === 'new' || /^(?!\d+$).{8}/.test(value));
  return found.map((text) => own.reduce((rest, [name, value]) => rest.replaceAll(value, `<${name}>`), text));
}

/** `+2`, `open → paid` or `unchanged` */
export function changeOf(before, after) {
  const counts = new Map();
  for (const text of before) counts.set(text, (counts.get(text) ?? 0) - 1);
  for (const text of after) counts.set(text, (counts.get(text) ?? 0) + 1);
  const listed = (by) => [...counts].flatMap(([one, n]) => Array(Math.max(0, by * n)).fill(one || 'null'));
  const [gone, come] = [-1, 1].map((sign) => listed(sign).sort().join(', ') || '(none)');
  if (Number.isFinite(come - gone)) return `${come - gone > 0 ? '+' : ''}${Number((come - gone).toFixed(6))}`;
  return gone === come ? 'unchanged' : `${gone} → ${come}`;
}

/** A run has two statuses, then the change of each read. A request that has failed may count as not made. */
export function explains(order, run) {
  const fits = (own, other) => /^5|errors/.test(own) || (!isSuccess(own) && !isSuccess(other));
  return run.every((cell, i) => cell === order[i] || (i < 2 && fits(cell, order[i])));
}
