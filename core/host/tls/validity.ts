/** The time in which a certificate is valid. Times are milliseconds since 1970. */
import type { X509Certificate } from 'node:crypto';

const warningPartOfLife = 5;

type Dates = Pick<X509Certificate, 'validFrom' | 'validTo'>;

const warningMsMax = 30 * 24 * 3_600_000;

export function endOf({ validTo }: Dates): number {
  return Date.parse(validTo);
}

/** Why a certificate is not valid now, as the rest of "the certificate …"; or `null`. */
export function untimeliness(certificate: Dates, now: number): string | null {
  if (now > endOf(certificate)) return `expired at ${showTime(endOf(certificate))}`;
  const start = Date.parse(certificate.validFrom);
  return now < start ? `is not valid before ${showTime(start)}` : null;
}

/**
 * A certificate ends soon in its last 30 days. Tools renew a short-lived one with a third of its time left,
 * so the warning waits for its last fifth.
 */
export function endsSoon(certificate: Dates, now: number): boolean {
  const end = endOf(certificate);
  return end - now < Math.min(warningMsMax, (end - Date.parse(certificate.validFrom)) / warningPartOfLife);
}

export function showTime(time: number): string {
  return new Date(time).toISOString().replace('.000', '');
}
