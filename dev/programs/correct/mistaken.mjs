/** For the command line: the services with their mistakes. */
import { worldOf } from './worlds.mjs';

export const transfers = worldOf('transfers', true);
export const seats = worldOf('seats', true);
export const parcels = worldOf('parcels', true);
export const chat = worldOf('chat', true);
export const shares = worldOf('shares', true);
export const reservations = worldOf('reservations', true);
export const orders = worldOf('orders', true);
export const prices = worldOf('prices', true);
export const notes = worldOf('notes', true);
export const renders = worldOf('renders', true);
