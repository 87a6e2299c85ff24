export async function brighten({ id }) {
  await (await fetch(`http://lamps/${id}`)).text();
}
