/** For the command line: the services with `atomicCalls()`. */
import { withAtomicCalls } from './worlds.mjs';

export const transfers = withAtomicCalls('transfers');
export const seats = withAtomicCalls('seats');
export const parcels = withAtomicCalls('parcels');
export const chat = withAtomicCalls('chat');
export const shares = withAtomicCalls('shares');
export const reservations = withAtomicCalls('reservations');
export const orders = withAtomicCalls('orders');
export const prices = withAtomicCalls('prices');
export const notes = withAtomicCalls('notes');
export const renders = withAtomicCalls('renders');
