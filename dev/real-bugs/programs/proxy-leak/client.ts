export async function watch({ ms }: { ms: number }): Promise<void> {
  const signal = AbortSignal.timeout(ms);
  try {
    await (await fetch('http://gateway/prices', { signal })).text();
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
