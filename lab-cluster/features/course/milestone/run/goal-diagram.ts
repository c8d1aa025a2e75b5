// Draws the goal of a milestone from its reference files, without a cluster.
import { choiceIn } from '../../../../api/shared/releases/choice.ts';
import { createApplication } from '../../../../manifests/application/application.ts';
import { diagramOf } from '../../../../manifests/application/diagram/diagram.ts';
import type { Diagram } from '../../../../pictures/diagram-types.ts';
import type { Lesson } from '../../lesson.ts';
import { requirementsOf } from '../stated.ts';
import { readRelease } from './learner-files.ts';
import { pathsAppliedBy } from './refused-files.ts';

/** It has what the check installs, and what the scripts of this milestone's own requirements apply. */
export function goalDiagram(lesson: Lesson): Diagram {
  const { install = { folder: '.' }, namespace = 'default' } = lesson.rehearsal ?? {};
  const steps = requirementsOf(lesson).flatMap((each) => (each.goal === undefined ? [] : each.steps));
  const paths = new Set([
    ...('folder' in install ? [install.folder] : pathsAppliedBy(install.script)),
    ...steps.flatMap((step) => (step.type === 'script' ? pathsAppliedBy(step.script) : [])),
  ]);
  const reading = { ...choiceIn(lesson.cluster), namespace };
  const objects = [...paths].flatMap(
    (path) => readRelease(lesson.project?.solved ?? {}, { ...reading, paths: [path] }).objects,
  );
  return diagramOf(createApplication({ objects, scope: 'files' }), { namespace });
}
