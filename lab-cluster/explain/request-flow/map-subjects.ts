// Gives each step of a flow the subject that the architecture diagram makes room for.
import type { MapSubject } from '../../pictures/architecture/subjects/subject-types.ts';
import type { FlowStep } from '../../pictures/flow-types.ts';
import { rolloutSubjects } from './rollout-subject.ts';
import type { SpanTree } from './span-tree.ts';
import { storageSubjects } from './subjects/storage-steps.ts';
import { verdictSubject } from './subjects/verdict-subject.ts';

/** It looks at the whole flow once, and then answers for each step. */
type SubjectFinder = (tree: SpanTree, steps: readonly FlowStep[]) => (step: FlowStep) => MapSubject | undefined;

/** The first one that answers wins, unless the step's rule has given it a subject. */
const FINDERS: readonly SubjectFinder[] = [storageSubjects, rolloutSubjects];

export function withSubjects(tree: SpanTree, steps: readonly FlowStep[]): readonly FlowStep[] {
  const finders = FINDERS.map((finder) => finder(tree, steps));
  const given: FlowStep[] = [];
  for (const step of steps) {
    let subject = step.isVerdict ? verdictSubject(tree, given, step) : step.subject;
    for (const find of finders) subject ??= find(step);
    given.push(subject ? { ...step, subject } : step);
  }
  return given;
}
