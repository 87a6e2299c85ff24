/** For the command line: the services as they are. */
import { worldOf } from './worlds.mjs';

export const transfers = worldOf('transfers', false);
export const seats = worldOf('seats', false);
export const parcels = worldOf('parcels', false);
export const chat = worldOf('chat', false);
export const shares = worldOf('shares', false);
export const reservations = worldOf('reservations', false);
export const orders = worldOf('orders', false);
export const prices = worldOf('prices', false);
export const notes = worldOf('notes', false);
export const renders = worldOf('renders', false);
