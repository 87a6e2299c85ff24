/** Adds to the page of a run what only programs have: their requests, their data, and words for faults. */
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { RunPage } from '../../page/run-page.ts';
import { faultEntries } from '../log/faults.ts';
import { serviceWork } from './service-work.ts';

export function withProgramParts(page: RunPage, record: RunRecord): RunPage {
  const services = serviceWork(record, page.steps);
  const labels = labelsOf(record);
  const faults = page.timeline.faults.map((span, i) => {
    const { seq, episode = i } = record.faults[i]!;
    const label = labels.get(`${seq} ${episode}`);
    return label === undefined ? span : { ...span, label };
  });
  return { ...page, timeline: { ...page.timeline, faults }, ...(services !== null && { services }) };
}

/** The sentences that timelines of programs have for faults, by event and episode. */
function labelsOf(record: RunRecord): ReadonlyMap<string, string> {
  return new Map(
    faultEntries(record).flatMap(({ seq, host, text, fault }) => {
      const label = host === null ? text : `${hostName(host, record)} ${text}`;
      return fault === undefined ? [] : [[`${seq} ${fault.episode}`, label] as const];
    }),
  );
}
