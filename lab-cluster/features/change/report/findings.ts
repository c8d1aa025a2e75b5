// The effects of a change as findings for CI. GitHub shows only ten annotations of each level, so the worst come first.
import { effectTitles } from '../change-types.ts';
import { acceptingHint, type Comparison, type Folded, levelOf, placeText, summaryOf } from './summary.ts';

interface Finding {
  readonly severity: 'error' | 'warning' | 'information';
  readonly rule: string;
  readonly meaning: string;
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
}

const SEVERITIES = {
  fails: 'error',
  question: 'warning',
  risky: 'warning',
  accepted: 'information',
  harmless: 'information',
} as const;

export function changeFindings(report: Comparison): readonly Finding[] {
  const { groups, notJudged } = summaryOf(report);
  const placed = (
    { item, places, scope }: Folded<{ readonly text: string }>,
    facts: Omit<Finding, 'message'>,
    more = '',
  ): Finding[] => {
    const old = places.filter(({ side }) => side === 'previous');
    const where = [...old.map(placeText), scope].filter(Boolean).join(', ');
    const finding = { ...facts, message: `${item.text}${more}${where && ` [${where}]`}` };
    // A line of the old version would mark something else in today's file.
    return places.length === 0
      ? [finding]
      : places.map(({ file, line, side }) => ({ ...finding, file, line: side === 'next' ? line : 1 }));
  };
  return [
    ...groups.flatMap(({ kind, effects }) =>
      effects.flatMap((effect) => {
        const { advice, isAccepted } = effect.item;
        const hint = acceptingHint(effect.item);
        const more = `${advice.text && ` ${advice.text}.`}${hint === undefined ? '' : ` ${hint.lead} ${hint.flag}`}`;
        const facts = { severity: SEVERITIES[levelOf(effect.item)], rule: kind, meaning: `${effectTitles[kind]}.` };
        return placed(effect, facts, isAccepted ? ' This is accepted.' : more);
      }),
    ),
    ...notJudged.flatMap((each) =>
      placed(each, { severity: 'warning', rule: 'not-judged', meaning: 'A changed part was not tried.' }),
    ),
  ];
}
