// CronJob: creates a Job at each time of its schedule.
// Models pkg/apis/batch/v1/defaults.go and pkg/registry/batch/cronjob/strategy.go.
import { templateColumns } from '../../core/pod/template/columns.ts';
import { isSame, warningsOfNewName } from '../../core/pod/template/warnings.ts';
import { type Column, defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, integerColumn, nameColumn, NONE, wideColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { type WithoutDefaults, writable } from '../../shared/object/writable.ts';
import { printSelector } from '../../shared/selectors/selector.ts';
import { ageOf } from '../../shared/time/age.ts';
import { setJobTemplateDefaults } from '../job/defaults.ts';
import { warningsOfJobSpec } from '../job/warnings.ts';
import type { CronJob } from './types.ts';
import { validateCronJob, validateCronJobUpdate } from './validate.ts';

const suspendColumn: Column<CronJob> = {
  ...column<CronJob>('Suspend', 'Whether it is suspended.', ({ spec }) =>
    spec.suspend === undefined ? '<unset>' : spec.suspend ? 'True' : 'False',
  ),
  type: 'boolean',
};

/** Simplified: the gate WorkloadWithJob is always off. */
const GANG_SCHEDULING = ['spec', 'jobTemplate', 'spec', 'scheduling'];

export const cronJobs: Kind<CronJob> = defineKind<CronJob>({
  group: 'batch',
  version: 'v1',
  kind: 'CronJob',
  plural: 'cronjobs',
  singular: 'cronjob',
  shortNames: ['cj'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  setDefaults: setCronJobDefaults,
  prepareForCreate: (cronJob) => {
    cronJob.status = {};
    dropUnlessStored(cronJob, undefined, GANG_SCHEDULING);
    beginGeneration(cronJob);
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    dropUnlessStored(next, previous, GANG_SCHEDULING);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateCronJob,
  validateUpdate: validateCronJobUpdate,
  validateStatusUpdate: () => [],
  warnings: warningsOfCronJob,
  columns: [
    nameColumn,
    column(
      'Schedule',
      'The schedule in five fields: minute, hour, day of month, month, day of week.',
      ({ spec }) => spec.schedule,
    ),
    column('Timezone', 'The time zone of the schedule.', ({ spec }) => spec.timeZone ?? NONE),
    suspendColumn,
    integerColumn('Active', 'Its Jobs that run now.', ({ status }) => (status.active ?? []).length),
    column('Last Schedule', 'Time since it created its last Job.', ({ status }, dateUs) =>
      status.lastScheduleTime === undefined ? NONE : ageOf(status.lastScheduleTime, dateUs),
    ),
    ageColumn,
    ...templateColumns<CronJob>(({ spec }) => spec.jobTemplate.spec.template),
    wideColumn('Selector', 'Labels of the pods that belong to its Jobs.', ({ spec }) =>
      printSelector(spec.jobTemplate.spec.selector),
    ),
  ],
});

function warningsOfCronJob(cronJob: CronJob, previous?: CronJob): readonly string[] {
  const { jobTemplate, schedule } = cronJob.spec;
  const warnings = [
    ...warningsOfNewName(cronJob, previous),
    ...warningsOfJobSpec('spec.jobTemplate.spec', jobTemplate.spec, isSame(cronJob, previous)),
  ];
  // Only objects stored before such schedules were rejected can have one. The path is upstream's.
  if (previous !== undefined && schedule.includes('TZ')) {
    const page = 'https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/';
    warnings.push(`cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see ${page} for more details`);
  }
  return warnings;
}

const SUCCESSFUL_JOBS_KEPT = 3;
const FAILED_JOBS_KEPT = 1;

function setCronJobDefaults(cronJob: WithoutDefaults<CronJob>): void {
  const spec = writable((cronJob.spec ??= {}));
  cronJob.status ??= {};
  spec.schedule ??= '';
  spec.concurrencyPolicy ||= 'Allow';
  spec.suspend ??= false;
  spec.successfulJobsHistoryLimit ??= SUCCESSFUL_JOBS_KEPT;
  spec.failedJobsHistoryLimit ??= FAILED_JOBS_KEPT;
  const template = (spec.jobTemplate ??= {} as NonNullable<typeof spec.jobTemplate>);
  template.metadata ??= {};
  setJobTemplateDefaults((template.spec ??= {} as typeof template.spec));
}
