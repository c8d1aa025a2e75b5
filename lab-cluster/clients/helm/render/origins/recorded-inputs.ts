// Records what a rendering took from outside, so that a second, traced run writes the same text.
import type { ChartOptions } from '../render-types.ts';

type Inputs = Pick<ChartOptions, 'random' | 'lookup'>;

export function recorded({ random, lookup }: Inputs): { readonly first: Inputs; again(): Inputs } {
  const draws: number[] = [];
  const answers = new Map<string, object | undefined>();
  const remembered: Inputs['lookup'] = (...names) => {
    const key = JSON.stringify(names);
    if (!answers.has(key)) answers.set(key, lookup?.(...names));
    return answers.get(key);
  };
  const below = (limit: number): number => {
    const draw = random.below(limit);
    draws.push(draw);
    return draw;
  };
  return {
    first: { random: { below }, lookup: remembered },
    again() {
      let next = 0;
      return { random: { below: () => draws[next++] ?? 0 }, lookup: remembered };
    },
  };
}
