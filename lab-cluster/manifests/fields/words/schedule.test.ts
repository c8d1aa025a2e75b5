// Tests the words for cron schedules.
import { expect, test } from 'vitest';
import { scheduleWords } from './schedule.ts';

test.each([
  ['* * * * *', 'every minute'],
  ['*/5 * * * *', 'every 5 minutes'],
  ['*/25 * * * *', 'every hour at minutes 0, 25 and 50'],
  ['*/90 * * * *', 'every hour'],
  ['@hourly', 'every hour'],
  ['15 * * * *', 'every hour at minute 15'],
  ['0 */4 * * *', 'every 4 hours from midnight'],
  ['0 */12 * * *', 'every day at 00:00 and 12:00'],
  ['0 */5 * * *', 'at minute 0 of each hour in the hours 0, 5, 10, 15 and 20'],
  ['30 2 * * *', 'every day at 02:30'],
  ['* 2 * * *', 'every minute from 02:00 to 02:59'],
  ['*/15 9-17 * * mon-fri', 'every 15 minutes from 09:00 to 17:59, on Monday to Friday'],
  ['@weekly', 'at 00:00 on Sunday'],
  ['@yearly', 'at 00:00 on day 1 of the month, in January'],
  ['0 6 1,15 * 1', 'at 06:00 on days 1 and 15 of the month and also on Monday'],
  ['0 6 1-31 * 1', 'every day at 06:00'],
  ['0 6 * 6-8 *', 'every day at 06:00 in June to August'],
  ['@every 1h30m', 'every 90 minutes'],
  ['61 * * * *', undefined],
  [', * * * *', undefined],
])('%s is %s', (schedule, words) => {
  expect(scheduleWords(schedule)).toBe(words);
});
