// A part of the application, such as a remote base, is not in its files.
import { defineCause } from './cause.ts';

export const leftOut = defineCause({
  name: 'left-out',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom, run) {
    if (symptom.type !== 'left-out') return undefined;
    return {
      facts: [run.setup.leftOut?.findIndex((part) => part === symptom.part)],
      because: `a part of it is missing. ${symptom.part.text}`,
      advice: 'To judge only the rest, ignore left-out',
    };
  },
});
