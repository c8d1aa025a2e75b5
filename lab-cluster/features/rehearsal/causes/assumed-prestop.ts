// A preStop hook sleeps with a command of its image, whose files are unknown. Without that command, SIGTERM would follow at once.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  unknownCommand: ({
    name,
    program,
    image,
    owner,
  }: {
    name: string;
    program: string | undefined;
    image: string | undefined;
    owner: string;
  }) => ({
    because: `the preStop hook of container ${name} runs ${program}, and kubelab does not know whether ${image} has that command`,
    advice: safe(`Use lifecycle.preStop.sleep, which needs no command. If the image has it, ignore assumed-prestop:${owner}`),
  }),
});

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
      ...words.unknownCommand({ name: container.name, program, image: container.image, owner: symptom.object.metadata.name }),
    };
  },
});
