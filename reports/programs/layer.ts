/** Registers what programs add to the reports. Import this module for its effect. */
import { z } from 'zod';
import {
  programTraits,
  publicClientScenarios,
  publicClientTraits,
  runsPrograms,
} from '../../properties/programs/traits.ts';
import { detailKind, registerReports, type Section } from '../layer.ts';
import { cardDetails, cardSection, cardTimes } from './card/section.ts';
import { programCounters } from './counters/counters.ts';
import { raftRuleLines } from './counters/raft-lines.ts';
import { serviceHtml } from './page/service-html.ts';
import { syncDetail, syncSection } from './sync/section.ts';
import { linesOfEach } from '../terminal/counter-lines.ts';
import { cardEvents } from './card/events.ts';

const programSection: Section = {
  stored: {
    schema: { ofPrograms: z.literal(true).optional() },
    write: ({ about }) => ({ ofPrograms: runsPrograms(about.traits) || undefined }),
    read({ name, ofPrograms }: { name: string; ofPrograms?: true }) {
      if (ofPrograms === undefined) return {};
      return {
        traits: publicClientScenarios.some((one) => one === name) ? publicClientTraits : programTraits,
      };
    },
  },
  summary: (scenarios, isViolated) => (isViolated ? [] : linesOfEach(scenarios, raftRuleLines)),
  runPage: ({ services }) => serviceHtml(services),
};

const lostUpdate = detailKind('lost-update', {
  keys: ['data', 'racing'],
  treatment: ({ data, racing }) => ({ data, needsTimeline: racing !== undefined }),
});

registerReports({
  details: [...cardDetails, syncDetail, lostUpdate],
  counters: [...programCounters, cardTimes],
  sections: [programSection, syncSection, cardSection],
  observations: cardEvents,
});
