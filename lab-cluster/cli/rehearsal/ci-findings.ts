// Turns the report of a rehearsal into findings for SARIF and GitHub.
import { meaningOf } from '../../base/causes/catalogue.ts';
import type { RehearsedEffect, Remark, Report } from '../../features/rehearsal/rehearsal-types.ts';
import { loadRehearsal } from '../../index.ts';
import type { CiFinding } from '../ci/ci-finding.ts';

const SEVERITIES = {
  fails: 'error',
  question: 'warning',
  risky: 'warning',
  accepted: 'information',
  harmless: 'information',
} as const;

/** A remark without a place is about the whole application, whose first file is `file`. */
export function ciFindings(
  report: Pick<Report, 'outcome' | 'findings' | 'notJudged' | 'change'>,
  file: string | undefined,
): readonly CiFinding[] {
  const findingOf = (severity: CiFinding['severity'], remark: Remark): CiFinding => {
    const { cause, place, what, scenarios, because } = remark;
    const message =
      `${what} (${scenarios.join(', ')})${remark.isOfChange ? '.' : ', because'} ${because}. ${loadRehearsal().nextStep(remark) ?? ''}`.trimEnd();
    return { severity, rule: cause, meaning: meaningOf(cause), message, file: place?.path ?? file, line: place?.line };
  };
  const all = [
    ...(report.change?.effects ?? []).map((each) => ofEffect(each, file)),
    ...report.findings.filter(({ isOfChange }) => !isOfChange).map((each) => findingOf('error', each)),
    ...report.notJudged.map((each) => findingOf('warning', each)),
  ];
  // An empty list would look like a pass.
  if (all.length > 0 || report.outcome === 'passed') return all;
  return [
    {
      severity: 'warning',
      rule: 'not-tried',
      meaning: meaningOf('not-tried'),
      message: 'No chosen scenario applies to the application.',
      file,
    },
  ];
}

function ofEffect(effect: RehearsedEffect, file: string | undefined): CiFinding {
  const { levelOf, effectText } = loadRehearsal();
  const { kind, advice, place } = effect;
  const message = `${effectText(effect)}${advice && ` ${advice}.`}`;
  // A line of the previous version would mark something else in today's file.
  const line = place?.side === 'next' ? place.line : undefined;
  return {
    severity: SEVERITIES[levelOf(effect)],
    rule: kind,
    meaning: meaningOf(kind),
    message,
    file: place?.file ?? file,
    line,
  };
}
