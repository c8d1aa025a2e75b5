// A part of the application, such as a remote base, is not in its files.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  missingPart: ({ part }: { part: { readonly text: string } }) => ({
    because: `a part of it is missing. ${part.text}`,
    advice: safe('To judge only the rest, ignore left-out'),
  }),
});

export const leftOut = defineCause({
  name: 'left-out',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom, run) {
    if (symptom.type !== 'left-out') return undefined;
    return { facts: [run.setup.leftOut?.findIndex((part) => part === symptom.part)], ...words.missingPart({ part: symptom.part }) };
  },
});
