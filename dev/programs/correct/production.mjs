/** For the command line: the services under `production()` and `healthy()`. */
import { inProduction, withJourneys } from './worlds.mjs';

export const transfers = inProduction('transfers');
export const seats = inProduction('seats');
export const parcels = inProduction('parcels');
export const chat = inProduction('chat');
export const shares = inProduction('shares');
export const reservations = inProduction('reservations');
export const orders = inProduction('orders');
export const prices = inProduction('prices');
export const notes = inProduction('notes');
export const renders = inProduction('renders');
export const checkout = withJourneys('checkout');
export const accounts = withJourneys('accounts');
export const uploads = withJourneys('uploads');
