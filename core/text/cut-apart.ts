/** Cuts values that a reader has to compare. */

/**
 * Cuts each text to `max` characters. If two different ones would then look the same, all long ones lose
 * their common beginning, up to shortly before the place where those two differ.
 */
export function cutApart(texts: readonly string[], max: number): readonly string[] {
  const hidden = texts.flatMap((one, i) =>
    texts.slice(0, i).flatMap((other) => {
      const same = commonLength(one, other);
      return one !== other && same >= max - 1 && Math.max(one.length, other.length) > max ? [same] : [];
    }),
  );
  const from = hidden.length === 0 ? 0 : Math.min(...hidden) - Math.floor(max / 2);
  const beginning = texts.find((one) =>
    texts.some((other) => other !== one && commonLength(one, other) > from),
  );
  return texts.map((text) => {
    const shares = from > 0 && commonLength(text, beginning ?? '') > from;
    const rest = shares ? `…${text.slice(from)}` : text;
    return rest.length <= max ? rest : `${rest.slice(0, max - 1)}…`;
  });
}

function commonLength(one: string, other: string): number {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same += 1;
  return same;
}
