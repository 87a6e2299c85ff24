/** The scenarios of the public client, for `stormglass run`. Their program has a mutant. */
import { clientScenarioNames } from '../../scenarios/engine/project/scenario-ref.ts';
import { scenarioWithClients } from '../../scenarios/programs/public-client/scenarios.ts';

const { MUTANT_PROGRAM: run = '' } = process.env;

export const [ofClients, ofReplicas] = clientScenarioNames.map((name) => scenarioWithClients(name, { run }));
