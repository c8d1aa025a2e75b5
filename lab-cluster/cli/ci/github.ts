// Writes a finding as a workflow command of GitHub Actions, which shows it at its line in a pull request.
import type { CiFinding } from './ci-finding.ts';

const COMMANDS = { error: 'error', warning: 'warning', information: 'notice' } as const;

export function githubAnnotation({ severity, rule, message, related = [], ...place }: CiFinding): string {
  const { file, line, column, endLine, endColumn } = place;
  // GitHub accepts columns only within one line.
  const columns = (endLine ?? line) === line && { col: column, endColumn };
  const properties = Object.entries({
    ...(file !== undefined && { file, line, endLine, ...columns }),
    title: `kubelab: ${rule}`,
  })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${String(value).replace(/[%\r\n:,]/g, encodeURIComponent)}`);
  const others = related.map(
    (other) => (other.file === undefined ? '' : `${other.file}:${other.line ?? 1}: `) + other.message,
  );
  return `::${COMMANDS[severity]} ${properties.join(',')}::${[message, ...others].join('\n').replace(/[%\r\n]/g, encodeURIComponent)}`;
}
