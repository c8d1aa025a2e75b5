// Prints the findings of `kubelab check` in each format.
import { meaningOf } from '../base/causes/catalogue.ts';
import { counted, listed } from '../base/text/phrases.ts';
import { grouped } from '../manifests/application/surroundings.ts';
import { ERROR_RULES } from '../manifests/validation/error-rules.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { CheckArguments } from './arguments.ts';
import { type Finding, labelOf, lineOf, willFail } from './check-file.ts';
import { showFinding } from './check-screen.ts';
import { printForCi } from './ci/print-for-ci.ts';

/** `errors` are about the arguments and the files as a whole. */
export function printFindings(
  format: CheckArguments['format'],
  all: readonly Finding[],
  errors: readonly string[],
  output: Output,
): void {
  if (format === 'json')
    return output.out(
      JSON.stringify(
        all.map(({ excerpt: _, ...finding }) => finding),
        undefined,
        2,
      ),
    );
  const findings = [...all.filter(({ isUnchecked }) => !isUnchecked), ...uncheckedOnce(all)];
  const { terminal } = output;
  if (format !== 'text') {
    const meanings: Readonly<Record<string, string>> = ERROR_RULES;
    const placed = findings.map((each) => ({
      ...each,
      severity: willFail(each) ? 'error' : each.severity,
      message: each.explanation,
      meaning: meanings[each.rule] ?? meaningOf(each.rule),
    }));
    printForCi(
      format,
      [...placed, ...errors.map((message) => ({ severity: 'error', rule: 'invalid-file', message }) as const)],
      output,
    );
  } else if (terminal !== undefined) for (const finding of findings) showFinding(terminal, finding);
  else for (const finding of findings) output.out(lineOf(finding, labelOf(finding)));
}

/** Each cause at its first place. Encryption needs no action, so only the summary has it. */
function uncheckedOnce(findings: readonly Finding[]): readonly Finding[] {
  const causes = grouped(findings, ({ isUnchecked, severity, rule, subject, explanation }) => {
    // A warning has advice about its own kind. The other kinds of a group share a line.
    const type = severity === 'warning' ? subject : subject?.split(' ')[0];
    return isUnchecked && rule !== 'encrypted' ? [`${severity} ${type ?? explanation}`] : [];
  });
  return [...causes.values()].map((same) => {
    const { related: _, ...first } = same[0] as Finding;
    return { ...first, explanation: sentenceFor(first, same) };
  });
}

function sentenceFor({ subject, severity, explanation }: Finding, same: readonly Finding[]): string {
  if (subject === undefined || severity === 'warning')
    return same.length === 1 ? explanation : `${explanation} (${same.length} places)`;
  const kinds = new Set(same.map((each) => String(each.subject?.split(' ')[1])));
  return `kubelab has no schema for ${listed([...kinds])} in ${subject.split(' ')[0]} (${counted(same.length, 'object')}).`;
}
