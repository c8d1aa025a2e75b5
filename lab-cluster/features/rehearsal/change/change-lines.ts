// Words the effects of an upgrade for the report of a rehearsal.
import { listed } from '../../../base/text/phrases.ts';
import { effectTitles } from '../../change/change-types.ts';
import { acceptingHint, levelOf, placeText } from '../../change/report/summary.ts';
import type { RehearsedChange, RehearsedEffect, ReportLine } from '../rehearsal-types.ts';

const TONES = { fails: 'bad', question: 'risky', risky: 'risky', accepted: 'plain', harmless: 'plain' } as const;

export function changeLines(change: RehearsedChange, showPath: (path: string) => string): readonly ReportLine[] {
  const { tools, effects } = change;
  const title = `The upgrade${tools.length === 0 ? '' : `, applied with ${listed(tools)}`}`;
  const lines: ReportLine[] = [
    { text: effects.length === 0 ? `${title}: no effect was found.` : `${title}:`, tone: 'strong' },
  ];
  for (const [index, effect] of effects.entries()) {
    const { kind, place, advice, fails } = effect;
    if (kind !== effects[index - 1]?.kind) lines.push({ text: `  ${effectTitles[kind]}`, tone: 'strong' });
    const where = place === undefined ? '' : `${placeText({ ...place, file: showPath(place.file) })}: `;
    lines.push({ text: `    ${where}${effectText(effect)}${fails ? ` [${kind}]` : ''}`, tone: TONES[levelOf(effect)] });
    const hint = acceptingHint(effect);
    for (const step of [advice && `${advice}.`, hint && `${hint.lead} ${hint.flag}`])
      if (step) lines.push({ text: `      → ${step}`, tone: 'plain' });
  }
  return lines;
}

export function needsReview(effect: RehearsedEffect): boolean {
  return levelOf(effect) !== 'harmless';
}

export function effectText({ text, environment, isAccepted }: RehearsedEffect): string {
  return `${text}${isAccepted ? ' This is accepted.' : ''}${environment === undefined ? '' : ` (in ${environment})`}`;
}
