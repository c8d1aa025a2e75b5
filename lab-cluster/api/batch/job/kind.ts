// Job: runs pods until enough of them have succeeded.
import { dateOf } from '../../../base/sim/calendar.ts';
import { templateColumns } from '../../core/pod/template/columns.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { printSelector } from '../../shared/selectors/selector.ts';
import { ageOf, humanDuration } from '../../shared/time/age.ts';
import { setJobDefaults } from './defaults.ts';
import { generateJobSelector } from './generated-selector.ts';
import type { Job } from './types.ts';
import { validateJobStatus } from './validate-status.ts';
import { validateJob, validateJobUpdate } from './validate.ts';
import { warningsOfJob } from './warnings.ts';

/** Simplified: the gate WorkloadWithJob is always off. */
const GANG_SCHEDULING = ['spec', 'scheduling'];

export const jobs: Kind<Job> = defineKind<Job>({
  group: 'batch',
  version: 'v1',
  kind: 'Job',
  plural: 'jobs',
  singular: 'job',
  shortNames: [],
  categories: ['all'],
  namespaced: true,
  defaultPropagation: 'Orphan',
  // Models pkg/registry/batch/job/storage Delete.
  propagationWarning:
    'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
  subresources: ['status'],
  setDefaults: setJobDefaults,
  prepareForCreate: (job) => {
    job.status = {};
    dropUnlessStored(job, undefined, GANG_SCHEDULING);
    generateJobSelector(job);
    beginGeneration(job);
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    dropUnlessStored(next, previous, GANG_SCHEDULING);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateJob,
  validateUpdate: validateJobUpdate,
  validateStatusUpdate: validateJobStatus,
  warnings: warningsOfJob,
  columns: [
    nameColumn,
    column('Status', 'Running, Complete, Failed or Suspended, for example.', printedStatus),
    column('Completions', 'Pods that succeeded, of those wanted.', printedCompletions),
    column('Duration', 'From its start to its completion, or until now.', (job, dateUs) =>
      printedDuration(job, dateUs),
    ),
    ageColumn,
    ...templateColumns<Job>(({ spec }) => spec.template),
    wideColumn('Selector', 'Labels of the pods that belong to it.', ({ spec }) => printSelector(spec.selector)),
  ],
  selectableFields: ({ status }) => ({ 'status.successful': String(status.succeeded ?? 0) }),
});

/** Models printers/internalversion printJob. */
function printedStatus({ metadata, status }: Job): string {
  const holds = (type: string): boolean =>
    status.conditions?.find((condition) => condition.type === type)?.status === 'True';
  for (const type of ['Complete', 'Failed']) if (holds(type)) return type;
  if (metadata.deletionTimestamp !== undefined) return 'Terminating';
  for (const type of ['Suspended', 'FailureTarget', 'SuccessCriteriaMet']) if (holds(type)) return type;
  return 'Running';
}

function printedCompletions({ spec, status }: Job): string {
  const done = status.succeeded ?? 0;
  if (spec.completions !== undefined) return `${done}/${spec.completions}`;
  const parallelism = spec.parallelism ?? 0;
  return parallelism > 1 ? `${done}/1 of ${parallelism}` : `${done}/1`;
}

function printedDuration({ status }: Job, dateUs: number): string {
  const { startTime, completionTime } = status;
  if (startTime === undefined) return '';
  return completionTime === undefined
    ? ageOf(startTime, dateUs)
    : humanDuration(dateOf(completionTime) - dateOf(startTime));
}
