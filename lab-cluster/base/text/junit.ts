// Writes test results as JUnit XML, which CI systems read.
import { escapeXml } from './xml.ts';

const COUNTS = { failure: 'failures', error: 'errors', skipped: 'skipped' } as const;

type ResultType = keyof typeof COUNTS;

export interface JunitCase {
  readonly className: string;
  readonly name: string;
  /** Default: 0. Some readers cannot show a case without a time. */
  readonly seconds?: number | undefined;
  /** Where the result has its cause. */
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly properties?: Readonly<Record<string, number>>;
  /** Undefined if the case has passed. */
  readonly result: { readonly type: ResultType; readonly message: string; readonly details?: string } | undefined;
}

export interface JunitSuite {
  readonly name: string;
  readonly cases: readonly JunitCase[];
  readonly output: string;
}

/** `types`: the results that the caller's cases can have. Each gets a count. */
export function junitXml(name: string, suites: readonly JunitSuite[], types: readonly ResultType[]): string {
  const counts = (cases: readonly JunitCase[]): string =>
    [
      `tests="${cases.length}"`,
      ...types.map((type) => `${COUNTS[type]}="${cases.filter(({ result }) => result?.type === type).length}"`),
      `time="${cases.reduce((sum, { seconds = 0 }) => sum + seconds, 0)}"`,
    ].join(' ');
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${escapeXml(name)}" ${counts(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap((suite) => [
      `  <testsuite name="${escapeXml(suite.name)}" ${counts(suite.cases)}>`,
      ...suite.cases.flatMap(caseLines),
      `    <system-out>${suite.output.split('\t').map(escapeXml).join('\t')}</system-out>`,
      '  </testsuite>',
    ]),
    '</testsuites>',
    '',
  ].join('\n');
}

/** Whether a file that begins with this text is a report, from any tool. */
export function isJunitXml(start: string): boolean {
  return /^\s*(?:<[?!][^>]*>\s*)*<testsuites?\b/.test(start);
}

function caseLines({
  className,
  name,
  seconds = 0,
  file,
  line,
  properties = {},
  result,
}: JunitCase): readonly string[] {
  const pairs = Object.entries(properties).map(
    ([key, value]) => `<property name="${escapeXml(key)}" value="${value}"/>`,
  );
  const place = `${file === undefined ? '' : ` file="${escapeXml(file)}"`}${line === undefined ? '' : ` line="${line}"`}`;
  const end = result?.details === undefined ? '/>' : `>${escapeXml(result.details)}</${result.type}>`;
  return [
    `    <testcase classname="${escapeXml(className)}" name="${escapeXml(name)}" time="${seconds}"${place}>`,
    ...(pairs.length === 0 ? [] : [`      <properties>${pairs.join('')}</properties>`]),
    ...(result === undefined ? [] : [`      <${result.type} message="${escapeXml(result.message)}"${end}`]),
    '    </testcase>',
  ];
}
