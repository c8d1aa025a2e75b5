// Explains what a rehearsal could not try, or could not prove.
import { safe } from '../../../base/text/repair-harm.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { pendingQuestion, pendingWords } from '../../runner/watch/pending.ts';
import { hasStandInDefinition } from '../run/custom-kinds.ts';
import { type Obstacle, obstacleFacts, obstacleText } from '../run/obstacles.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';

export const ADD_OPERATOR = safe('Add the files of their operator, or leave this manifest out');

const words = defineWording({
  hindered: (obstacle: Obstacle) => ({ because: obstacleText(obstacle) }),
  noOperator: (obstacle: Obstacle) => ({ because: obstacleText(obstacle), advice: ADD_OPERATOR }),
  missingPart: ({ part }: SymptomOf<'left-out'>) => ({
    because: `a part of it is missing. ${part.text}`,
    advice: safe('To judge only the rest, ignore left-out'),
  }),
  pending: ({ pending }: SymptomOf<'pending'>) => pendingWords(pending),
  noService: ({ port, object }: SymptomOf<'unasked'>) => ({
    because:
      port === undefined
        ? 'the application had no Service for clients, so no request was sent'
        : `it has port ${port}, but no Service for clients, so it got no requests`,
    advice: safe(`Add the file with its Service. If it has no clients, ignore no-requests:${object.metadata.name}`),
  }),
  unknownCommand: ({ object, placed }: SymptomOf<'assumed-hook'>) => {
    const { name, image, lifecycle } = placed.container;
    const program = lifecycle?.preStop?.exec?.command?.[0];
    return {
      because: `the preStop hook of container ${name} runs ${program}, and kubelab does not know whether ${image} has that command`,
      advice: safe(
        `Use lifecycle.preStop.sleep, which needs no command. If the image has it, ignore assumed-prestop:${object.metadata.name}`,
      ),
    };
  },
  changedMount: ({ object, container, claim, path, next, isReplaced }: SymptomOf<'mount-changed'>) => {
    const version = next && isReplaced ? `has ${titleOf(next)} instead, which ` : '';
    const now = next
      ? `${version}does not mount the same data there for writing`
      : 'has no running container that clearly replaces it';
    const ignoring = `If the change is intended, ignore changed-mount:${object.metadata.name}`;
    return {
      because: `its container ${container} had the claim ${claim} in ${path}, and this version ${now}`,
      advice: safe(`Keep the claim, its subPath and its mountPath the same. ${ignoring}`),
    };
  },
});

export function explainGap(
  gap: SymptomOf<'untried' | 'left-out' | 'unasked' | 'assumed-hook' | 'mount-changed' | 'pending'>,
  run: RehearsalRun,
): Explanation {
  switch (gap.type) {
    case 'untried':
      return gap.object !== undefined && hasStandInDefinition(run, gap.object)
        ? { cause: 'unknown-kind', facts: obstacleFacts(gap.obstacle), ...words.noOperator(gap.obstacle) }
        : { cause: 'not-tried', facts: obstacleFacts(gap.obstacle), ...words.hindered(gap.obstacle) };
    case 'left-out':
      return {
        cause: 'left-out',
        facts: [run.setup.leftOut?.findIndex((part) => part === gap.part)],
        ...words.missingPart(gap),
      };
    case 'pending': {
      const { name, field } = pendingQuestion(gap.pending);
      return { cause: name, field, ...words.pending(gap) };
    }
    case 'unasked':
      return { cause: 'no-requests', ...words.noService(gap) };
    case 'assumed-hook':
      return {
        cause: 'assumed-prestop',
        field: [...gap.placed.path, 'lifecycle', 'preStop'],
        ...words.unknownCommand(gap),
      };
    case 'mount-changed':
      return { cause: 'changed-mount', facts: [gap.container, gap.claim, gap.path], ...words.changedMount(gap) };
  }
}
