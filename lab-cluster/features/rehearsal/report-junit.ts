// Writes a rehearsal as JUnit XML, with a case for each scenario. One that is not judged is an error, because CI passes
// skipped cases.
import { type JunitCase, junitXml } from '../../base/text/junit.ts';
import type { Report } from './rehearsal-types.ts';
import { remarkLines, reportLines } from './report-lines.ts';

interface Case extends Pick<JunitCase, 'seconds' | 'file' | 'line'> {
  readonly name: string;
  readonly element: 'failure' | 'error' | 'skipped' | undefined;
  readonly lines: readonly string[];
}

const ELEMENTS = { passed: undefined, failed: 'failure', 'not-judged': 'error', skipped: 'skipped' } as const;

export function junitOfReport(application: string, report: Report, showPath: (path: string) => string): string {
  const remarks = [...report.findings, ...report.notJudged];
  const isAllSkipped = report.scenarios.every(({ outcome }) => outcome === 'skipped');
  const cases = report.scenarios.map(({ name, outcome, seconds }): Case => {
    if (isAllSkipped) return { name, element: 'error', lines: ['no chosen scenario applies to the application'] };
    const own = remarks.filter(({ scenarios }) => scenarios.includes(name));
    const [place] = own.flatMap((remark) => remark.place ?? []);
    const lines = own.flatMap((remark) => remarkLines(remark, showPath));
    return { name, element: ELEMENTS[outcome], lines, seconds, file: place && showPath(place.path), line: place?.line };
  });
  return suiteOf(
    application,
    cases,
    reportLines(report, showPath).map(({ text }) => text),
  );
}

export function junitOfErrors(application: string, lines: readonly string[]): string {
  return suiteOf(application, [{ name: 'start', element: 'error', lines }], lines);
}

function suiteOf(application: string, cases: readonly Case[], printed: readonly string[]): string {
  const written = cases.map(({ element, lines, ...rest }) => ({
    className: application,
    ...rest,
    result: element && { type: element, message: lines[0] ?? '', details: lines.join('\n') },
  }));
  return junitXml(
    'kubelab test',
    [{ name: application, cases: written, output: printed.join('\n') }],
    ['failure', 'error', 'skipped'],
  );
}
