// The CronJob controller starts or skips a run, and deletes earlier Jobs.
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../pictures/flow-types.ts';
import {
  type CronAct,
  type CronFacts,
  cronJobSynced,
  type CronVerdict,
  dueText,
} from '../../../../components/controllers/cron-job/cron-job-decisions.ts';
import { writtenObjects } from '../../step-rule.ts';
import { cell, countCell, titleOfAll } from '../../wording.ts';
import { type Operation, defineWorkloadRule, type Description, type Pass, sibling } from './workload-rule.ts';

const OBSTACLES: Readonly<Record<CronVerdict, Pick<Operation, 'because' | 'note'> | undefined>> = {
  due: undefined,
  deleting: undefined,
  'not-due': {
    because: 'no run is due yet',
    note: 'It acts only at the times of its schedule. Changes apply only to later Jobs.',
  },
  suspended: { because: 'the CronJob is suspended', note: 'Jobs that have already started keep running.' },
  forbidden: {
    because: 'the last Job still runs and concurrencyPolicy is Forbid',
    note: 'When that Job ends, only the latest missed run can still start.',
  },
  'too-late': { because: 'startingDeadlineSeconds have passed' },
  'invalid-zone': { because: 'its time zone is invalid' },
  'invalid-schedule': { because: 'its schedule is invalid' },
  'no-dates': { because: 'its schedule matches no date' },
};

export const cronJob = defineWorkloadRule({
  decision: cronJobSynced,
  operations: (pass) => [...pass.facts.acts.map((act) => operationOfAct(pass, act)), ...withoutRun(pass)],
});

function operationOfAct(pass: Pass<CronFacts>, act: CronAct): Operation {
  const { keptSuccessful, keptFailed } = pass.facts;
  const object = sibling(pass, 'jobs', act.job.name);
  const writes = pass.writes.filter((write) => write.object === object);
  if (act.type === 'create')
    return {
      rule: 'run',
      writes,
      did: `created Job ${act.job.name}`,
      because: dueText(act.date),
      cells: [scheduleCell(pass.facts), countCell('Running', act.running, 'Job'), countCell('So it creates', 1, 'Job')],
      note: `Each run is a new Job. Its history keeps up to ${keptSuccessful} successful and ${keptFailed} failed.`,
      labels: [`create Job ${act.job.name}`, 'create Job', 'create'],
      pace: act.running > 0 ? 'with overlaps, because concurrencyPolicy is Allow' : undefined,
    };
  const { field, value } = act.setting;
  const describe = (objects: readonly string[]): Description => ({
    did: `deleted ${titleOfAll(objects, pass.tree.source.catalog)}`,
    because: `${field} is ${value}`,
    cells: [cell(field, String(value)), countCell('So it deletes', objects.length, 'Job')],
    note:
      field === 'concurrencyPolicy'
        ? 'A new run replaces a Job that still runs.'
        : 'The oldest finished Jobs go first, with their pods and logs.',
    labels: [`delete ${counted(objects.length, 'Job')}`, 'delete'],
  });
  const operation = { ...describe([object]), rule: `${field} ${value}`, writes };
  return field === 'concurrencyPolicy'
    ? { ...operation, repeatsEffects: true }
    : { ...operation, sum: (acts) => describe(writtenObjects(acts)) };
}

function withoutRun({ facts, all, edit }: Pass<CronFacts>): readonly Operation[] {
  const { verdict, active } = facts;
  const obstacle = OBSTACLES[verdict];
  const isSkipped = verdict === 'forbidden' || verdict === 'too-late';
  if (obstacle === undefined || (!isSkipped && (edit === undefined || all.some(({ acts }) => acts.length > 0))))
    return [];
  const cells = [scheduleCell(facts), countCell('Running', active, 'Job')];
  return [
    {
      ...obstacle,
      rule: verdict,
      did: isSkipped ? 'skipped a run' : 'started no Job',
      cells,
      labels: ['start no Job', 'wait'],
    },
  ];
}

function scheduleCell({ schedule, timeZone }: CronFacts): EvidenceCell {
  return cell('Schedule', timeZone === undefined ? schedule : `${schedule} (${timeZone})`);
}
