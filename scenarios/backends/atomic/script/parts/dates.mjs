import { race } from './race.mjs';

// These dates were made up for the simulated clock. They move by whole weeks, so each keeps its weekday.
const movedMs = Math.ceil((Date.now() - race.dates.nowMs) / 604_800_000) * 604_800_000;
const moved = (date) => new Date(Date.parse(date) + movedMs).toISOString().slice(0, 10);
Object.assign(
  race,
  JSON.parse(JSON.stringify(race).replace(new RegExp(race.dates.all.join('|'), 'g'), moved)),
);
