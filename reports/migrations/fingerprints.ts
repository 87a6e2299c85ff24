/**
 * The fingerprints that earlier releases gave a finding, where they differ from today's. A known finding
 * stores only digests, which no step can convert. So the conversion goes the other way: today's finding also
 * matches the fingerprints that it would have had.
 */
import type { Finding } from '../../properties/finding.ts';
import { kindOfDetail } from '../layer.ts';

/** How today's code names the parts of a finding. It reads the user's files, so the engine supplies it. */
export interface Naming {
  readonly scenario: string;
  digestOf(parts: readonly string[]): string;
  idOf(finding: Finding): string;
  /** A name of a place such as `shop.ts:14`, which stays when lines move. */
  stableName(place: string): string;
  /** The fingerprints that match a finding of this property at these places. */
  matchesAt(property: string, places: readonly string[]): readonly string[];
}

/** The places that a finding and its timeline point to. */
export interface Places {
  /** Those of its mistake, if it names one. */
  readonly ofMistake: readonly string[] | undefined;
  readonly others: readonly string[];
}

export function earlierFingerprintsOf(finding: Finding, places: Places, naming: Naming): readonly string[] {
  const { detail } = finding;
  if (detail?.kind === 'lost-folder') return [];
  if (detail?.kind === 'raft') return inRaft(finding, places, naming);
  const ofLayer = detail && kindOfDetail(finding)?.earlierNames?.(detail, finding, naming);
  if (ofLayer !== undefined) return ofLayer;
  const isHang = finding.rule === 'never-ends' && finding.variant !== undefined;
  return isHang ? ofHang(finding, places, naming) : [];
}

/**
 * Up to 0.8.0, no finding had a rule of Raft. It was known by a line of its timeline in 0.7.0, and by the
 * lines that sent the offending messages in 0.8.0.
 */
function inRaft({ detail: _, ...finding }: Finding, places: Places, naming: Naming): readonly string[] {
  const candidates = [places.ofMistake ?? [], ...places.others.map((place) => [place])];
  return [naming.idOf(finding), ...candidates.flatMap((one) => naming.matchesAt(finding.property, one))];
}

/** Up to 0.6.0, a hang was known only by its handler, or by the server for which it waits. */
function ofHang(finding: Finding, { ofMistake }: Places, naming: Naming): readonly string[] {
  const withoutStep = naming.idOf({ ...finding, variant: '' });
  if (ofMistake === undefined) return [withoutStep];
  const isBeforeServer = finding.topic?.includes(' to ') === true;
  return [
    ...naming.matchesAt(finding.property, ofMistake.slice(0, 1)),
    ...(isBeforeServer ? [withoutStep] : []),
  ];
}
