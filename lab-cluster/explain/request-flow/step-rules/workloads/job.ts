// The Job controller runs pods until enough have succeeded, or until it gives up.
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../pictures/flow-types.ts';
import {
  deletionText,
  type JobAct,
  type JobEnd,
  type JobFacts,
  jobSynced,
} from '../../../../components/controllers/job/job-decisions.ts';
import { isAssumedAt } from '../../pod-work.ts';
import { cell, code, countCell, nameOf } from '../../wording.ts';
import { atATime, ownerOperation, podOperation, podWrites } from './pod-operations.ts';
import { type Operation, defineWorkloadRule, type Pass, statusWrites } from './workload-rule.ts';
import { adviceSentence, safe } from '../../../../base/text/repair-harm.ts';

type JobPass = Pass<JobFacts>;

const SUSPENSION = 'A suspended Job runs no pods, but keeps its count of successes.';

export const job = defineWorkloadRule({
  decision: jobSynced,
  operations: (pass) => pass.facts.acts.flatMap((act) => operationOfAct(pass, act) ?? []),
  familyOf: ({ owner }) => owner,
});

function operationOfAct(pass: JobPass, act: JobAct): Operation | undefined {
  const { facts } = pass;
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerOperation(pass, act);
    case 'create':
      return creation(pass);
    case 'delete': {
      const { why } = act;
      const operation = podOperation('delete', podWrites(pass, 'delete'));
      return {
        ...operation,
        because: why.rule === 'ended' ? endReason(why.end, facts) : deletionText(why),
        cells: [countCell('Active', facts.active, 'pod'), ...operation.cells],
        note: why.rule === 'suspended' ? SUSPENSION : operation.note,
      };
    }
    case 'back-off':
      return {
        rule: 'back-off',
        did: 'backed off before the next try',
        because: facts.failed === 0 ? 'a pod failed' : `${counted(facts.failed, 'pod')} failed and ${limitText(facts)}`,
        cells: [...progressCells(facts), cell('Wait left', code(`${act.seconds} s`))],
        note: 'The back-off starts at 10 s after a failure, and doubles each time.',
        labels: [`back off for ${act.seconds} s`, 'wait'],
      };
    case 'suspend':
      return facts.active > 0
        ? undefined
        : {
            rule: 'suspend',
            did: 'created no pod',
            because: 'the Job is suspended',
            cells: progressCells(facts),
            note: SUSPENSION,
            labels: ['no pod'],
          };
    case 'end':
      return ending(pass, act.end);
    case 'resume':
    case 'status':
      return undefined;
  }
}

function creation(pass: JobPass): Operation {
  const { facts } = pass;
  const { completions, parallelism, failed, active, isIndexed, acts } = facts;
  const operation = podOperation('create', podWrites(pass, 'create'));
  const reasons = [
    acts.some(({ type }) => type === 'resume') && 'the Job was resumed',
    failed > 0 && `${failed} failed and ${limitText(facts)}`,
    (completions ?? 1) > 1 && `it needs ${completions} completions and parallelism is ${parallelism}`,
    completions === undefined && `parallelism is ${parallelism}`,
  ];
  const notes = [
    isIndexed && 'Each pod gets its own index, in JOB_COMPLETION_INDEX.',
    completions === undefined && 'Without completions, no new pod starts after the first success.',
  ];
  return {
    ...operation,
    because: reasons.find((reason) => reason !== false),
    cells: [succeededCell(facts), countCell('Active', active, 'pod'), ...operation.cells],
    note: notes.find((note) => note !== false) ?? operation.note,
    pace: failed > 0 ? `because ${limitText(facts)}` : atATime(parallelism),
  };
}

function ending(pass: JobPass, end: JobEnd): Operation {
  const { tree, span, facts, all } = pass;
  const isFailed = end.outcome === 'failure';
  const state = isFailed ? 'failed' : 'complete';
  const failureNote =
    end.reason === 'PodFailurePolicy'
      ? end.message
      : `A failed Job never tries again. ${adviceSentence(safe('To retry, create a new Job'))}`;
  // Pods that it stops at the end count as failed too, but they did not decide.
  const stopping = all.find(({ acts }) => acts.some((act) => act.type === 'delete' && act.why.rule === 'ended'));
  return {
    rule: state,
    writes: statusWrites(pass),
    isFailed,
    did: `marked Job ${nameOf(span.object)} as ${state}`,
    because: endReason(end, stopping ?? facts),
    cells: [...progressCells(facts), cell('Reason', end.reason, isFailed ? 'failed' : undefined)],
    note: isFailed ? failureNote : 'Its pods stay until the Job is deleted, so that you can read their logs.',
    caveat: !isFailed && isAssumedAt(tree, span) ? 'The simulation only assumes that its program succeeds.' : undefined,
    labels: [`mark the Job as ${state}`, `mark as ${state}`, state],
  };
}

function endReason({ reason, message }: JobEnd, facts: JobFacts): string {
  const { succeeded, failed, backoffLimit, restartsInPlace, activeDeadlineSeconds } = facts;
  switch (reason) {
    case 'CompletionsReached':
      return `${counted(succeeded, 'pod')} succeeded`;
    case 'SuccessPolicy':
      return 'its successPolicy is met';
    case 'BackoffLimitExceeded':
      return restartsInPlace && failed <= backoffLimit
        ? `the restarts used up the backoffLimit of ${backoffLimit}`
        : `${counted(failed, 'pod')} failed and backoffLimit is ${backoffLimit}`;
    case 'DeadlineExceeded':
      return `the Job ran longer than ${activeDeadlineSeconds} s (activeDeadlineSeconds)`;
    case 'PodFailurePolicy':
      return 'a pod matched a FailJob rule of its podFailurePolicy';
    case 'MaxFailedIndexesExceeded':
      return 'more indexes failed than maxFailedIndexes allows';
    case 'FailedIndexes':
      return 'at least one index failed';
    default:
      return `its status says "${message}"`;
  }
}

function limitText({ backoffLimit, backoffLimitPerIndex }: JobFacts): string {
  return backoffLimitPerIndex === undefined
    ? `backoffLimit is ${backoffLimit}`
    : `backoffLimitPerIndex is ${backoffLimitPerIndex}`;
}

function succeededCell({ succeeded, completions }: JobFacts): EvidenceCell {
  return completions === undefined
    ? countCell('Succeeded', succeeded, 'pod')
    : { title: 'Succeeded', count: succeeded, value: [`of ${completions}`] };
}

function progressCells(facts: JobFacts): readonly EvidenceCell[] {
  return [succeededCell(facts), countCell('Failed', facts.failed, 'pod')];
}
