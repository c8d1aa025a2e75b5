// Checks a painted architecture diagram without a browser.
import { grown, overlaps } from '../layout/boxes.ts';
import { boxAt, contains, segmentsOf } from '../paint/geometry.ts';
import type { Part } from '../paint/scene.ts';
import type { ArchitectureScene } from './architecture-types.ts';
import type { PaintedArchitecture } from './paint-architecture.ts';

/** One sentence for each flaw. */
export function flawsOf(
  { flow, step = 0 }: ArchitectureScene,
  { plan, parts, pathsOf }: PaintedArchitecture,
): readonly string[] {
  const flaws: string[] = [];
  const paper = boxAt(0, 0, plan.width, plan.height);
  const texts = parts.flatMap((part, depth) =>
    part.texts.map(({ text, box }) => ({ text, box: grown(box, -0.5), part, depth })),
  );
  for (const [index, { text, box, part, depth }] of texts.entries()) {
    const say = (flaw: string) => flaws.push(`"${text}" of ${part.key} ${flaw}`);
    if (!contains(paper, box) || !part.solids.some((solid) => contains(solid, box))) say('leaves its box');
    if (part.component && text.endsWith('…')) say('is cut');
    for (const other of texts.slice(0, index)) if (overlaps(box, other.box)) say(`overlaps "${other.text}"`);
    for (const above of parts.slice(depth + 1))
      if (above.solids.some((solid) => overlaps(solid, box))) say(`lies under ${above.key}`);
  }
  if (new Set(parts.map(({ key }) => key)).size < parts.length) flaws.push('two parts have the same key');
  for (const { key, markup } of parts) if (/NaN|undefined|Infinity/.test(markup)) flaws.push(`${key} lacks a value`);
  const steps = flow?.steps.slice(0, step) ?? [];
  const spans = new Set(steps.flatMap(({ messages }) => messages.map(({ span }) => span)));
  for (const span of arrowSpans(parts))
    if (!spans.has(span)) flaws.push(`an arrow has the span ${span}, which no message has`);
  for (const each of steps.slice(-1)) {
    if (!parts.some(({ key }) => key === `step ${each.number}`)) flaws.push('the step has no number');
    const isSlanted = pathsOf(each)
      .flatMap(segmentsOf)
      .some(([a, b]) => Math.min(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) > 0.1);
    if (isSlanted) flaws.push('an arrow is slanted');
  }
  return flaws;
}

export function arrowSpans(parts: readonly Part[]): readonly number[] {
  return parts
    .filter(({ key }) => key.startsWith('arrow '))
    .map(({ markup }) => Number(/data-span="(\d+)"/.exec(markup)?.[1]));
}
