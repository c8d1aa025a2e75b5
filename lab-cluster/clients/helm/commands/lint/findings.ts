// What `helm lint` finds in a chart.

export interface Finding {
  readonly severity: 'INFO' | 'WARNING' | 'ERROR';
  readonly path: string;
  readonly message: string;
}

/** A rule's severity, and its message if the chart breaks it. */
export type RuleResult = readonly [Finding['severity'], string | false | undefined];

export function findingsAt(path: string, results: readonly RuleResult[]): readonly Finding[] {
  return results.flatMap(([severity, message]) => (typeof message === 'string' ? [{ severity, path, message }] : []));
}
