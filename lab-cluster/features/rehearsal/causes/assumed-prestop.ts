// A preStop hook sleeps with a command of its image, whose files are unknown. Without that command, SIGTERM would follow at once.
import { defineCause } from './cause.ts';

export const assumedPrestop = defineCause({
  name: 'assumed-prestop',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'assumed-hook') return undefined;
    const { container, path } = symptom.placed;
    const program = container.lifecycle?.preStop?.exec?.command?.[0];
    return {
      field: [...path, 'lifecycle', 'preStop'],
      because: `the preStop hook of container ${container.name} runs ${program}, and kubelab does not know whether ${container.image} has that command`,
      advice: `Use lifecycle.preStop.sleep, which needs no command. If the image has it, ignore assumed-prestop:${symptom.object.metadata.name}`,
    };
  },
});
