/** Checks that no replica has more connections than the scenario has clients. */
import { Survey, type SurveyOptions } from '../../../../core/host/operator/survey.ts';

/** A connection that went silent is closed only by the replica's own timeout. */
export async function requireNoLeakedConnections(options: SurveyOptions, clientCount: number): Promise<void> {
  const survey = new Survey(options);
  try {
    for (const { address, probe } of await survey.members()) {
      const response = await probe?.ask({ type: 'status' });
      if (response?.type !== 'report') throw new Error(`${address} does not report its status`);
      // One connection is that of the survey.
      const open = response.status.clients - 1;
      if (open > clientCount)
        throw new Error(`${address} has ${open} connections for ${clientCount} clients`);
    }
  } finally {
    survey.close();
  }
}
