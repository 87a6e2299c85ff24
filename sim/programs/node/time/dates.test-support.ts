/** A program that prints all that depends on the time zone or the language. */
export const dates = `const fields = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
   // Around the changes of clocks in Europe, America and on Lord Howe Island.
   const days = ['2024-03-10', '2024-03-31', '2024-10-05', '2024-10-27', '2024-11-03', '1999-12-31'];
   for (const day of days) for (let hour = 0; hour < 24; hour += 1) {
     const date = new Date(Date.parse(day) + hour * 3_600_000 + 61_001);
     const [year, month, number] = day.split('-').map(Number);
     console.log(String(date), date.getDay(), date.getYear(), date.getTimezoneOffset(), ...fields.map((one) => date['get' + one]()));
     console.log(+new Date(year, month - 1, number, hour, 30), ...fields.map((one) => new Date(date)['set' + one](2)));
   }
   const date = new Date(1_700_000_000_000);
   console.log(date.toDateString(), date.toTimeString(), date.toLocaleString(), date.toLocaleTimeString([], { hour12: false }), date.toLocaleDateString('de'));
   console.log(date.toLocaleString('default', { month: 'long' }), date.toLocaleString('en', { timeZone: 'Asia/Tokyo' }), new Date(date).setYear(99));
   console.log(Intl.DateTimeFormat().resolvedOptions().timeZone, new Intl.DateTimeFormat('en', { timeStyle: 'full' }).format(date), (1234.5).toLocaleString());
   const bad = new Date(NaN);
   console.log(String(bad), bad.toTimeString(), bad.getHours(), bad.getTimezoneOffset(), bad.setHours(1), bad.setFullYear(2020), +new Date(NaN, 1));
   for (const text of [
     '2024', '2024-03', '2024-03-10', '2024-3-10', '2024-03-10T02:30', '2024-03-10t12:30:01.5', '2024-03-10T12:30Z', '2024-03-10T12:30+05:30', '2024-03-10 12:30',
     '2024-03-10 12:30:00 -0800', '2024-03-10 12:30:00+01', '+002024-03-10T12:00', '2024/03/10', '3/10/2024 1:05 PM', '10-Mar-2024', 'March 10, 2024', ' 2024-03-10',
     'Sun, 10 Mar 2024 12:00:00 GMT', 'Mar 10 2024 12:00 EST', 'Mar 10 2024 12:00 (UTC)', 'Mar 10 2024 12:00 (open', 'Sun Mar 10 2024 12:00:00 GMT+0100 (CET)',
     '2024-03-10Z', '2024-03-10T24:00', 'UTC Mar 10 2024', '12:30 10 Mar 2024', '12:30 2020-01-05', '10:00 Jan-5-2020', '3/10/2024 1:05 PM-0300', '1', '0001-01-01T00:00:00', 'soon', '', '2024-13-01', '2024-02-30',
   ]) console.log(text, Date.parse(text), +new Date(text), +new Date({ toString: () => text }));
   process.env.TZ = 'Asia/Kathmandu';
   console.log(String(new Date(1_700_000_000_000)));`;
