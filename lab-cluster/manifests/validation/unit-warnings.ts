// One slip gets one warning: ours about a wrong unit has the consequence and the fix, so it replaces that of the API
// server.
import type { Problem } from './manifest-types.ts';

export function withoutExplainedUnits(problems: readonly Problem[], warnings: readonly Problem[]): readonly Problem[] {
  const explained = new Set(warnings.flatMap(({ code, start }) => (code === 'wrong-unit' ? start : [])));
  return problems.filter(({ severity, start }) => severity !== 'warning' || !explained.has(start));
}
