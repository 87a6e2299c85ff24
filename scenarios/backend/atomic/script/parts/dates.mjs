import { race } from './race.mjs';

// The dates were made up for the simulated clock. They move by whole weeks, so each keeps its weekday.
const movedMs = Math.ceil((Date.now() - race.simulatedMs) / 604_800_000) * 604_800_000;
const moved = (date) => new Date(Date.parse(date) + movedMs).toISOString().slice(0, 10);
Object.assign(race, JSON.parse(JSON.stringify(race).replace(/\b(19|20)\d\d-[01]\d-[0-3]\d(?!\d)/g, moved)));
