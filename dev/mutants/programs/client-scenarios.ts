/** The scenarios of the public client, for `stormglass run`. Their program has a mutant. */
import { scenarioWithClients } from '../../../scenarios/programs/public-client/scenarios.ts';
import { publicClientScenarios } from '../../../properties/programs/traits.ts';

const { MUTANT_PROGRAM: run = '' } = process.env;

export const [ofClients, ofReplicas] = publicClientScenarios.map((name) =>
  scenarioWithClients(name, { run }),
);
