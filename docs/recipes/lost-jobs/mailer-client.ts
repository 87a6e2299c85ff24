// What the clients do.
export async function send({ job }: { job: string }) {
  await fetch(`http://mailer/${job}`, { method: 'POST' });
}
