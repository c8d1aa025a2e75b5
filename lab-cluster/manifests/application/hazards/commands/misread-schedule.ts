// A valid schedule of a CronJob that runs far more often than it reads.
import { type CronFields, parseSchedule } from '../../../../api/batch/cron-job/schedule.ts';
import type { CronJob } from '../../../../api/batch/cron-job/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';

const PATH = ['spec', 'schedule'];
const MINUTES = 60;
const HOURS = 24;
const WEEK_DAYS = 7;

type Misreading = Pick<Finding, 'because' | 'repair'>;

const causes = defineWording({
  runsTooOften: () => ({ state: 'runs too often' }),
  everyMinute: ({ isOneDay, meant }: { isOneDay: boolean; meant: string }) => ({
    because: `the first field of the schedule means every minute, so ${isOneDay ? `${MINUTES * HOURS} Jobs start on each chosen day` : `${MINUTES} Jobs start in each chosen hour`}`,
    repair: replacement({ path: PATH }, meant, safe(`Write "${meant}" for one run`)),
  }),
  stepTooLarge: ({ period, step, unit }: { period: string; step: number; unit: string }) => ({
    because: `a step starts again each ${period}, so the schedule repeats every ${period} and not every ${step} ${unit}`,
    repair: safe(`Use the next larger field, or write "@every ${step}${unit[0]}"`),
  }),
  bothKindsOfDay: () => ({
    because: 'the schedule has days of the month and a day of the week, and a Job starts when either of them matches',
    repair: safe('Keep one of the two fields, and test the other in the command'),
  }),
});

export const misreadSchedule = defineRule<Finding, CronJob>({
  kinds: ['CronJob'],
  find(object) {
    const parsed = parseSchedule(object.spec.schedule);
    const words = object.spec.schedule.trim().split(/\s+/);
    if (!('minute' in parsed) || words.length !== 5) return [];
    const found = everyMinute(parsed, words) ?? longStep(words) ?? eitherDay(parsed);
    return found === undefined
      ? []
      : [
          {
            name: 'schedule-too-frequent',
            outcome: 'may-fail',
            ...causes.runsTooOften(),
            object,
            path: PATH,
            ...found,
          },
        ];
  },
});

/** A range of hours or days, such as office hours, can be meant to run every minute. */
function everyMinute(
  { minute, hour, day, weekday }: CronFields,
  [, hours = '', ...dates]: readonly string[],
): Misreading | undefined {
  const isOneDay = hour.isStar && (day.values.size === 1 || weekday.values.size === 1);
  const isSomeHours = !hour.isStar && (!hours.includes('-') || hours.includes('/'));
  if (!minute.isStar || !(isOneDay || isSomeHours)) return undefined;
  const meant = ['0', isOneDay ? '0' : hours, ...dates].join(' ');
  return causes.everyMinute({ isOneDay, meant });
}

function longStep(words: readonly string[]): Misreading | undefined {
  const [minutes = 0, hours = 0] = words.map((word) => Number(/^[*0]\/(\d+)$/.exec(word)?.[1] ?? 0));
  if (minutes <= MINUTES && hours <= HOURS) return undefined;
  const [step, unit, period] = minutes > MINUTES ? [minutes, 'minutes', 'hour'] : [hours, 'hours', 'day'];
  return causes.stepTooLarge({ period, step, unit });
}

/** Users write `1-7 * 1` for the first Monday of a month, and add `15-21` for the third. */
function eitherDay({ day, weekday }: CronFields): Misreading | undefined {
  if (day.values.size % WEEK_DAYS !== 0 || weekday.values.size >= WEEK_DAYS) return undefined;
  return causes.bothKindsOfDay();
}
